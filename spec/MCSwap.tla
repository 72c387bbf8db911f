------------------------------- MODULE MCSwap -------------------------------
(* Bounds for TLC, the states that it must reach, and what the replay sees. *)
EXTENDS Swap, Witnesses

\* These nodes lag and crash. The others do their work at once, in a fixed order.
CONSTANT Unreliable
ASSUME 1 \in Unreliable /\ Siblings \subseteq {11}

Either(first, second) == IF ENABLED first THEN first ELSE second
Promptly(v, otherwise) ==
    IF v \notin Nodes \ Unreliable THEN otherwise ELSE
    Either(Sync(v, "alpha"), Either(Sync(v, "delta"),
    Either(Mark(v, "alpha"), Either(Mark(v, "delta"),
    Either(Inherit(v, "alpha"), Either(Inherit(v, "delta"),
    Either(Step(v), Either(Close(v), otherwise))))))))

BoundedNext ==
    Promptly(11, Promptly(3, Promptly(2,
        Consensus({Byzantine}) \/ \E v \in Unreliable : Work(v) \/ Crash(v))))

PaidIn(h) == /\ h \in 1..Tip(carrier)
             /\ At(carrier, h).accounts # At(carrier, h - 1).accounts
Goals ==
    LET n == node[1] IN
    [allComplete       |-> \A v \in Honest : node[v].step = "completed" /\ node[v].closed,
     paidInLastBlock   |-> target[carrier] # None /\ PaidIn(Split(carrier)),
     paidTooLate       |-> target[carrier] # None /\ PaidIn(Split(carrier) + 1),
     bothAlphasGoOn    |-> target["alpha"] # None /\ Tip("alpha") > Activation,
     deltaIsTwoBehind  |-> target["alpha"] # None /\ Tip("delta") = 0,
     leavesWhileBehind |-> n.closed /\ n.head = NewNode.head,
     markStopsSigning  |-> n.head["delta"] = n.mark["delta"] /\ ~HasLeft(1, "delta"),
     startWaitsForMark |-> "alpha" \in n.orders /\ ~Started(1, "alpha"),
     halfOfTheFiles    |-> Len(n.files) = 2,
     filesWithoutEvent |-> n.files = Files /\ n.step = "alpha_genesis_verified"]
Witness == []NothingNew(Goals)

May(v) ==
    [sign  |-> [c \in Chains |-> Signs(v, c, node[v].head[c] + 1)],
     mark  |-> [c \in Chains |-> MayMark(v, c)],
     start |-> [c \in Chains |-> Started(v, c)],
     close |-> MayClose(v)]
Observation ==
    [last  |-> last, yes |-> yes, carrier |-> carrier,
     goals |-> Goals,
     state |-> [source   |-> source, target |-> target, node |-> node,
                may      |-> [v \in Honest |-> May(v)],
                anchors  |-> IF At("delta", Tip("delta")).next = {} THEN {} ELSE ValidAnchors,
                served   |-> [c \in Chains |->
                                IF Split(c) = Never THEN None ELSE At(c, Split(c)).accounts],
                provable |-> [c \in Chains |-> Provable(c)]]]
Seen == IF Tracing THEN Observation ELSE <<>>

MCSpec == Init /\ seen = Seen /\ [][BoundedNext /\ seen' = Seen']_<<vars, last, seen>> /\ Fairness
=============================================================================
