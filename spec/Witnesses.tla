----------------------------- MODULE Witnesses -----------------------------
(* Makes TLC print the traces that the Java tests replay.                   *)
EXTENDS TLC

\* TLC prints only variables. While Tracing, this one holds the Observation.
VARIABLE seen
CONSTANT Tracing

ASSUME TLCSet(1, {})

\* A condition that fails once for each field of the record, in the first
\* state where that field is true. It needs -continue and a single worker.
NothingNew(goals) ==
    LET new == {g \in DOMAIN goals \ TLCGet(1) : goals[g]}
    IN  IF new = {} THEN TRUE ELSE ~TLCSet(1, TLCGet(1) \cup new)
=============================================================================
