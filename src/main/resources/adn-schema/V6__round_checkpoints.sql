-- The consensus log may now hold checkpoints. This version keeps out the machines that cannot read them.
SELECT 1;
