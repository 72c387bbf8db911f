------------------------------- MODULE Voting -------------------------------
(* How the Alpha chain decides on upgrades and validator changes.           *)
(*                                                                          *)
(* Consensus is a given, so there is one chain. A step either adds          *)
(* transactions to its newest block, or begins the next block. Deadlines    *)
(* are ages in blocks, so the chain can grow for ever in a finite model.    *)
EXTENDS Committees

CONSTANT Blocs  \* Sets of validators that vote in one step.

VARIABLES
    proposal,   \* The state of each proposal.
    committee,  \* The keys that sign this block.
    next,       \* The committee that this block names for the next one.
    gap,        \* The blocks for which the last change still delays a rotation.
    last        \* The last action. Only the replay reads it.
vars == <<proposal, committee, next, gap>>

VotingPeriod == 1   \* Votes count up to this age.
Freeze       == 2   \* Readiness counts until this long before activation.
Delay        == 10  \* An approved change takes effect after this many blocks.
Gap          == 10

(* Four proposals compete. Each can be made again after it has failed.      *)
(*   upgrade   keeps the committee, and requires readiness.                 *)
(*   rival     is an upgrade that hands the new chains to the Byzantine     *)
(*             validator, and requires no readiness.                        *)
(*   removal   is a vote to remove the Byzantine validator.                 *)
(*   rotation  is validator 1's request for a new key. It needs no votes.   *)
Upgrades  == {"upgrade", "rival"}
Changes   == {"removal", "rotation"}
Proposals == Upgrades \cup Changes
ActivationAge == [upgrade |-> 7, rival |-> 11]  \* The rival could outlast a Delay.
FreezeAge(u)  == ActivationAge[u] - Freeze
Successor(u)  == IF u = "rival" THEN {Byzantine} ELSE proposal[u].electorate
Apply(c, keys) == IF c = "removal" THEN keys \ {Byzantine} ELSE Rotated(keys)

Blank(status) ==
    [status     |-> status,
     age        |-> 0,   \* Blocks since it was made or, if scheduled, approved.
     electorate |-> {},  \* The committee in which it was made.
     yes        |-> {},
     ready      |-> {},  \* Yes voters that reported the proposed genesis,
     divergent  |-> {}]  \* and those that reported another one.

\* Here and below, s is a value of the variable `proposal`.
With(s, status) == {p \in Proposals : s[p].status = status}
Open(s)         == With(s, "open")

\* The rules of approval (Approval.java).
Passes(u, yes, ready, voters) ==
    LET committed == IF u = "upgrade" THEN yes \cap ready ELSE yes
    IN  /\ Majority(yes, voters)
        /\ Quorum(committed, Successor(u))
        /\ Majority(committed, Successor(u))

\* After its freeze, an upgrade that passes is certain (ScheduledActivation.java).
Certain(s, voters) ==
    \/ With(s, "approved") # {}
    \/ \E u \in Open(s) \cap Upgrades :
          s[u].age > FreezeAge(u) /\ Passes(u, s[u].yes, s[u].ready, voters)

-----------------------------------------------------------------------------
(* Transactions (Governance.java, ChangeRules.java). Any key may send any   *)
(* of them at any time. These conditions say which ones the chain accepts.  *)

Settled == With(proposal, "scheduled") = {} /\ next = committee

MayPropose(p) ==
    /\ proposal[p].status = "none"
    /\ p \in {"rival", "removal"} => Byzantine \in committee
    /\ IF p = "rotation" THEN 1 \in committee /\ next = committee ELSE Settled
    /\ IF p \in Upgrades THEN With(proposal, "approved") = {}
                         ELSE ~Certain(proposal, committee)

InVoting(p) == proposal[p].status = "open" /\ proposal[p].age <= VotingPeriod

\* The keys that may vote. A Yes is final. No and Abstain count like silence.
MayVote(p) ==
    IF p # "rotation" /\ InVoting(p) THEN committee \ proposal[p].yes ELSE {}

\* The keys that may report their readiness.
MayReport ==
    LET u == proposal["upgrade"]
    IN  IF u.status = "open" /\ u.age <= FreezeAge("upgrade")
        THEN u.yes \ (u.ready \cup u.divergent) ELSE {}

Include(action, p, keys, state) ==
    /\ proposal' = [proposal EXCEPT ![p] = state]
    /\ last' = [action |-> action, proposal |-> p, keys |-> keys]
    /\ UNCHANGED <<committee, next, gap>>

Propose(p) ==
    /\ MayPropose(p)
    /\ Include("Propose", p, {}, [Blank("open") EXCEPT !.electorate = committee])

Withdraw == InVoting("rival") /\ Include("Withdraw", "rival", {}, Blank("withdrawn"))

Join(action, p, field, keys) ==
    /\ keys # {}
    /\ Include(action, p, keys, [proposal[p] EXCEPT ![field] = @ \cup keys])

Vote(p, vs) == Join("Vote", p, "yes", MayVote(p) \cap KeysOf(vs))
Report(vs)  == Join("Report", "upgrade", "ready", MayReport \cap KeysOf(vs))
Diverge     == Join("Diverge", "upgrade", "divergent", MayReport \cap {Byzantine})

-----------------------------------------------------------------------------
(* What a block decides before its transactions. Its committee is `next`.   *)

Patience == 2 * VotingPeriod

\* Pending proposals grow older, and finished ones are forgotten.
Older(p) ==
    LET now == proposal[p]
    IN  CASE now.status = "approved" -> now
          [] now.status = "open" /\ p = "rotation" /\ now.age > Patience -> now
          [] OTHER -> IF now.status \in {"open", "scheduled"}
                      THEN [now EXCEPT !.age = @ + 1] ELSE Blank("none")

Lapse(s, ps) ==
    [p \in Proposals |->
        IF p \in ps /\ s[p].status = "open" THEN Blank("lapsed") ELSE s[p]]

\* Governance.approveOrRejectDueProposals
Decide(s, u) ==
    IF s[u].status # "open" \/ s[u].age # ActivationAge[u] THEN s
    ELSE IF Passes(u, s[u].yes, s[u].ready, next)
         THEN Lapse([s EXCEPT ![u].status = "approved"], Proposals)
         ELSE [s EXCEPT ![u] = Blank("rejected")]

\* Tally.canStillPass
CanStillPass(s, u) ==
    Passes(u, IF s[u].age <= VotingPeriod THEN next ELSE s[u].yes,
           IF s[u].age <= FreezeAge(u) THEN next \ s[u].divergent ELSE s[u].ready,
           next)

\* A rotation waits a while for a running vote, and always for a won one.
RotationIsDue(s) ==
    LET alive == {u \in Open(s) \cap Upgrades : CanStillPass(s, u)}
    IN  /\ s["rotation"].status = "open" /\ gap = 0
        /\ \A u \in alive : s[u].age <= VotingPeriod
        /\ (alive # {} \/ "removal" \in Open(s)) => s["rotation"].age > Patience

\* Approving a change lapses everything that has votes.
Schedule(s, c) ==
    Lapse([s EXCEPT ![c] = Blank("scheduled")], Proposals \ {"rotation"})

\* ChangeSchedule.decideAndApplyDueChanges
DecideChanges(s) ==
    LET removal  == s["removal"]
        reviewed == IF removal.status = "open" /\ removal.age > VotingPeriod
                    THEN [s EXCEPT !["removal"] = Blank("expired")] ELSE s
    IN  IF With(s, "scheduled") # {}
        THEN LET c == CHOOSE c \in With(s, "scheduled") : TRUE
             IN  IF s[c].age = Delay - 1 THEN [s EXCEPT ![c] = Blank("effective")] ELSE s
        ELSE IF removal.status = "open" /\ Majority(removal.yes, next) /\ ~Certain(s, next)
        THEN Schedule(s, "removal")
        ELSE IF RotationIsDue(reviewed) THEN Schedule(reviewed, "rotation")
        ELSE reviewed

\* The split: the Yes voters of an approved upgrade leave (WorkingState.beginAlphaBlock).
NextCommittee(s) ==
    IF With(s, "effective") # {}
    THEN Apply(CHOOSE c \in With(s, "effective") : TRUE, next)
    ELSE next \ UNION {s[u].yes : u \in With(s, "approved")}

\* If both upgrades are due in one block, the rival is the older and goes first.
NextBlock ==
    /\ next # {}
    /\ \E older \in {[p \in Proposals |-> Older(p)]} :
       \E decided \in {Decide(Decide(older, "rival"), "upgrade")} :
          proposal' = DecideChanges(decided)
    /\ committee' = next
    /\ next' = NextCommittee(proposal')
    /\ gap' = IF proposal'["removal"].status = "effective" /\ 1 \in next THEN Gap
              ELSE IF gap > 0 THEN gap - 1 ELSE 0
    /\ last' = [action |-> "NextBlock"]

-----------------------------------------------------------------------------
Init ==
    /\ proposal = [p \in Proposals |-> Blank("none")]
    /\ committee = Founders /\ next = Founders /\ gap = 0
    /\ last = [action |-> "Init"]

Next ==
    \/ NextBlock \/ Withdraw \/ Diverge
    \/ \E p \in Proposals : Propose(p)
    \/ \E vs \in Blocs : Report(vs) \/ \E p \in Proposals : Vote(p, vs)

Spec == Init /\ [][Next]_<<vars, last>>

-----------------------------------------------------------------------------
(* Properties.                                                              *)

\* A chain approves at most one upgrade. An approval is never forgotten.
OneSuccession == Cardinality(With(proposal, "approved")) <= 1

\* The committee that will count a vote is the one in which it was cast.
VotesStayInTheirCommittee ==
    \A p \in Open(proposal) \ {"rotation"} :
        proposal[p].electorate = next /\ proposal[p].yes \subseteq next

\* Swap begins from this: 67 % leave, and exactly the others stay for good.
CleanSplit ==
    \A u \in With(proposal, "approved") :
        /\ Majority(proposal[u].yes, proposal[u].electorate)
        /\ next = proposal[u].electorate \ proposal[u].yes

\* Nothing stops an upgrade that passes at the end of its freeze block.
FreezeHolds ==
    [][(\E u \in Open(proposal) \cap Upgrades :
           /\ proposal[u].age >= FreezeAge(u)
           /\ Passes(u, proposal[u].yes, proposal[u].ready, committee))
       /\ last'.action = "NextBlock" => Certain(proposal, committee)']_vars
=============================================================================
