------------------------------ MODULE Machines ------------------------------
(* How a validator of two machines and one remote signer decides on an      *)
(* upgrade to mainnet, and gets there. To Voting, it must look like one     *)
(* voter whose Yes is final.                                                *)
(*                                                                          *)
(* Each machine has its own journal. It can crash, lose its disk, and act   *)
(* on an old answer of the signer. Being down is the same as taking no      *)
(* steps. The other validators approve the upgrade in any case, and then    *)
(* stop serving the source chains. Swap has the steps of the move itself.   *)

CONSTANTS
    Machines,
    JournalFirst  \* TRUE: a journaled Yes is the decision, as with a local key.

VARIABLES
    typed,    \* The operator's last vote that was not refused.
    signer,
    machine,
    sent,     \* The signed votes that a block may still include, in any order.
    counted,  \* The validator's vote on Alpha.
    phase     \* Of the network: "voting", "activated", then "closed" by Delta's last block.
vars == <<typed, signer, machine, sent, counted, phase>>

NewMachine ==
    [journal |-> "none",    \* The last vote in its journal.
     polled  |-> "none",    \* The signer's last answer. A crash forgets it.
     runs    |-> "source"]  \* Then "leaving", when it has the certificate, and "mainnet".

Init ==
    /\ typed = "none" /\ sent = {} /\ counted = "none" /\ phase = "voting"
    /\ signer = [yes    |-> "none",  \* Or "requested", or "approved".
                 signed |-> "none",  \* The last vote that it has signed.
                 knows  |-> TRUE,    \* It was not recovered after the proposal.
                 moved  |-> FALSE]   \* It has followed the certificate, and keeps it.
    /\ machine = [m \in Machines |-> NewMachine]

-----------------------------------------------------------------------------
(* The vote (SignerVotes.java, VoteRules.java). Each step of the signer is  *)
(* one transaction.                                                         *)

Standing == IF signer.yes = "approved" THEN "yes" ELSE signer.signed

Request == [signer EXCEPT !.yes = IF @ = "none" THEN "requested" ELSE @]

TypeYes(m) ==
    /\ typed' = "yes"
    /\ IF JournalFirst
       THEN machine' = [machine EXCEPT ![m].journal = "yes"] /\ UNCHANGED signer
       ELSE signer' = Request /\ UNCHANGED machine
    /\ UNCHANGED <<sent, counted>>

\* The operator approves only the vote that was typed last.
Approve ==
    /\ typed = "yes" /\ signer.yes = "requested"
    /\ signer' = [signer EXCEPT !.yes = "approved"]
    /\ UNCHANGED <<typed, machine, sent, counted>>

\* A No first revokes the Yes. The machine may die before the No is signed.
TypeNo(m) ==
    /\ signer.signed # "yes" /\ signer.knows
    /\ JournalFirst => machine[m].journal # "yes"
    /\ typed' = "no"
    /\ LET revoked == IF JournalFirst THEN signer ELSE [signer EXCEPT !.yes = "none"]
       IN  \/ signer' = revoked /\ UNCHANGED sent
           \/ signer' = [revoked EXCEPT !.signed = "no"] /\ sent' = sent \cup {"no"}
    /\ UNCHANGED <<machine, counted>>

Poll(m) ==
    /\ ~JournalFirst
    /\ machine' = [machine EXCEPT ![m].polled = Standing,
                                  ![m].journal = IF signer.signed = "none" THEN @ ELSE signer.signed]
    /\ UNCHANGED <<typed, signer, sent, counted>>

\* The machine asks for a signature. The signer's answer may be lost.
Send(m, arrives) ==
    LET vote == IF JournalFirst THEN machine[m].journal ELSE machine[m].polled
    IN  /\ vote # "none"
        /\ IF vote \in {Standing, signer.signed}
           THEN /\ signer' = [signer EXCEPT !.signed = vote]
                /\ sent' = IF arrives THEN sent \cup {vote} ELSE sent
           ELSE vote = "yes" /\ signer' = Request /\ UNCHANGED sent
        /\ UNCHANGED <<typed, machine, counted>>

\* A vote with the same sequence number as the included one is lost.
Include ==
    /\ counted # "yes" /\ counted' \in sent
    /\ sent' \in SUBSET (sent \ {counted'})
    /\ UNCHANGED <<typed, signer, machine>>

RecoverSigner ==
    /\ signer.knows
    /\ signer' = [signer EXCEPT !.yes = "none", !.signed = "none", !.knows = FALSE]
    /\ UNCHANGED <<typed, machine, sent, counted>>

InVoting(step) == phase = "voting" /\ step /\ UNCHANGED phase

-----------------------------------------------------------------------------
(* The move (FollowPolicy.java, UpgradeFetcher.java).                       *)

Become(m, state) ==
    /\ machine' = [machine EXCEPT ![m] = state]
    /\ UNCHANGED <<typed, signer, sent, counted, phase>>

\* A machine sees the Yes in the activation block, or learns the move from the signer.
Leave(m) ==
    /\ machine[m].runs = "source"
    /\ (phase = "activated" /\ counted = "yes") \/ signer.moved
    /\ Become(m, [machine[m] EXCEPT !.runs = "leaving"])

\* `adn upgrade follow` on one machine.
Follow(m) ==
    /\ phase # "voting" /\ machine[m].runs = "source"
    /\ Become(m, [machine[m] EXCEPT !.runs = "leaving"])

\* Without an approved Yes, this includes the operator's approval of the certificate.
Admit(m) ==
    /\ machine[m].runs # "source"
    /\ signer' = [signer EXCEPT !.moved = TRUE]
    /\ UNCHANGED <<typed, machine, sent, counted, phase>>

HandOver(m) ==
    /\ machine[m].runs = "leaving" /\ phase = "closed"
    /\ Become(m, [machine[m] EXCEPT !.runs = "mainnet"])

Enter(from, to) ==
    phase = from /\ phase' = to /\ UNCHANGED <<typed, signer, machine, sent, counted>>

\* The closing block needs this validator's vote.
Close == Enter("activated", "closed") /\ \E m \in Machines : machine[m].runs # "mainnet"

Crash(m) == Become(m, [machine[m] EXCEPT !.polled = "none"])
Wipe(m)  == Become(m, NewMachine)

-----------------------------------------------------------------------------
Work(m) == InVoting(Poll(m) \/ Send(m, TRUE)) \/ Leave(m) \/ Admit(m) \/ HandOver(m)

Next ==
    \/ InVoting(Approve \/ Include \/ RecoverSigner) \/ Enter("voting", "activated") \/ Close
    \/ \E m \in Machines :
          \/ InVoting(TypeYes(m) \/ TypeNo(m) \/ Send(m, FALSE))
          \/ Work(m) \/ Follow(m) \/ Crash(m) \/ Wipe(m)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
(* Properties.                                                              *)

\* No No is accepted after a signed Yes, and no old Yes is signed after a No.
LastWordHolds == typed = "no" => "yes" \notin sent \cup {counted, signer.signed}

JournalsFollowSigner ==
    \A m \in Machines : machine[m].journal = "yes" /\ signer.knows => signer.signed = "yes"

(* Each machine has work left until the validator's decision has taken      *)
(* effect, whatever its journal says and whether or not its sibling lives.  *)
(* Its work is finite, so a machine that stays up gets there.               *)
EachMachineFollows ==
    \A m \in Machines :
        ~ENABLED (Work(m) /\ vars' # vars) =>
            /\ phase = "voting" /\ Standing # "none" => Standing \in sent
            /\ phase = "activated" /\ counted = "yes" => signer.moved
            /\ phase = "closed" /\ signer.moved => machine[m].runs = "mainnet"

DeltaCanClose == phase = "activated" => ENABLED Close
=============================================================================
