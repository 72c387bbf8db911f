------------------------------ MODULE MCVoting ------------------------------
(* Bounds for TLC, the states that it must reach, and what the replay sees. *)
EXTENDS Voting, Witnesses

CONSTANT Contests  \* The sets of proposals that may be open at the same time.
Bounded == \E ps \in Contests : Open(proposal) \subseteq ps

Is(p, status) == proposal[p].status = status
Due(u) == Is(u, "open") /\ proposal[u].age = ActivationAge[u] - 1
Goals ==
    LET u == proposal["upgrade"] IN
    [everybodyLeaves      |-> Due("upgrade") /\ u.ready = Founders,
     remainingGoesOn         |-> Is("upgrade", "approved") /\ committee = {Byzantine},
     upgradeAfterRotation |-> Is("upgrade", "approved") /\ 5 \in committee,
     upgradeAfterRemoval  |-> Due("upgrade") /\ committee = Honest /\ u.ready = Honest,
     upgradeBeatsRival    |-> Is("upgrade", "approved") /\ Is("rival", "lapsed"),
     rivalBeatsUpgrade    |-> Is("rival", "approved") /\ Is("upgrade", "lapsed"),
     bothPassInOneBlock   |-> Due("upgrade") /\ u.ready = Honest
                              /\ Due("rival") /\ proposal["rival"].yes = Founders,
     tooFewVotes          |-> Due("rival") /\ proposal["rival"].yes = {Byzantine},
     tooFewReady          |-> Due("upgrade") /\ u.yes = Founders /\ u.ready = {Byzantine},
     tooLateToReport      |-> u.age = FreezeAge("upgrade") + 1 /\ u.yes # {} /\ u.ready = {},
     removalLapsesUpgrade |-> Is("removal", "scheduled") /\ Is("upgrade", "lapsed"),
     rotationLapsesVote   |-> Is("rotation", "scheduled") /\ Is("upgrade", "lapsed"),
     rotationWaits        |-> Is("rotation", "open") /\ proposal["rotation"].age > Patience
                              /\ Certain(proposal, committee),
     freezeBlocksRemoval  |-> u.age = FreezeAge("upgrade") /\ u.ready = Honest
                              /\ proposal["removal"].yes = Honest,
     removalJustInTime    |-> u.age = FreezeAge("upgrade") - 1 /\ u.ready = Honest
                              /\ proposal["removal"].yes = Honest,
     rotationAfterGap     |-> Is("rotation", "scheduled") /\ committee = Honest]

\* Each trace goes one block beyond its goal, to show what that block decides.
Witness == [][last'.action = "NextBlock" => NothingNew(Goals)]_<<vars, last>>

Observation ==
    [last  |-> last,
     goals |-> Goals,
     state |-> [proposal    |-> proposal, committee |-> committee, next |-> next,
                mayPropose  |-> {p \in Proposals : MayPropose(p)},
                mayVote     |-> [p \in Proposals |-> MayVote(p)],
                mayReport   |-> MayReport,
                mayWithdraw |-> InVoting("rival")]]
Seen == IF Tracing THEN Observation ELSE <<>>

MCSpec == Init /\ seen = Seen /\ [][Next /\ seen' = Seen']_<<vars, last, seen>>
=============================================================================
