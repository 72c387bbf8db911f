----------------------------- MODULE Committees -----------------------------
(* The validators and the thresholds that Voting and Swap share.            *)
(* A committee is a set of keys. All its members are governors.             *)
EXTENDS Naturals, FiniteSets

Honest    == {1, 2, 3}
Byzantine == 4
Founders  == Honest \cup {Byzantine}

\* Validator v begins with key v. Validator 1 can rotate to key 5.
Keys(v)    == IF v = 1 THEN {1, 5} ELSE {v}
KeysOf(vs) == UNION {Keys(v) : v \in vs}
Rotated(committee) == (committee \ {1}) \cup {5}

\* A block needs more than two thirds of a committee. A vote needs 67 %.
Quorum(keys, committee) ==
    3 * Cardinality(keys \cap committee) > 2 * Cardinality(committee)
Majority(keys, committee) ==
    100 * Cardinality(keys \cap committee) >= 67 * Cardinality(committee)

Min(numbers) == CHOOSE m \in numbers : \A n \in numbers : m <= n
=============================================================================
