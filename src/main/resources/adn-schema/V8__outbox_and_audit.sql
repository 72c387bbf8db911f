-- From this version on, the holder keeps its signed transactions among the files, and journals admin requests in a stream of
-- their own. A machine of an earlier release would ignore both, and use a payment's sequence number again.

-- A process of an older version checks the schema only when it connects, so it loses the seat here.
UPDATE seat SET epoch = epoch + 1, holder = '', token = '', offered = '' WHERE validator <> '' AND halted = '';
UPDATE machine SET process = '';
