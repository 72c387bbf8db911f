-------------------------------- MODULE Swap --------------------------------
(* How the validators carry out an upgrade that Voting has made certain.    *)
(*                                                                          *)
(* Consensus is a given: a chain gets a valid block when a quorum is        *)
(* willing to sign it. The Byzantine validator has no state. It signs       *)
(* anything or nothing, proposes any anchor, and offers the accounts of any *)
(* block. An honest node can fall behind on each chain, and crash at will.  *)
EXTENDS Committees, Sequences

CONSTANTS
    Siblings,  \* Further machines of validator 1, each with its own disk.
    Outcomes,  \* The possible sets of Yes voters.
    Carriers,  \* The chains on which a transfer may be in flight.
    Anchors    \* The Alpha heights to which Delta blocks may refer.
ASSUME \A vs \in Outcomes : Majority(vs, Founders)

VARIABLES
    yes,      \* The validators that voted Yes.
    carrier,  \* The chain on which the transfer is in flight.
    source,   \* The blocks of each source chain.
    target,   \* The accounts after block 1 of each target chain, or None.
    node,     \* The state of each honest node.
    last      \* The last action. Only the replay reads it.
vars == <<yes, carrier, source, target, node>>

\* A validator signs if any of its machines would. A remote signer only refuses more.
Nodes      == Honest \cup Siblings
Owner(v)   == IF v \in Siblings THEN 1 ELSE v
KeysAt(vs) == KeysOf({Owner(v) : v \in vs})

Chains == {"alpha", "delta"}
None   == <<>>
Never  == 99  \* Above all heights.

(* Alpha's block 1 has rotated a key, and Delta has yet to follow. Block 2  *)
(* stands for all blocks of the vote. Block 3 is the activation block, and  *)
(* block 4 is by those who stay. The voters are also the target committee.  *)
Activation == 3
Voters     == Rotated(Founders)
Remaining  == Voters \ KeysOf(yes)

(* The accounts of a chain. The payer has signed a transfer of one credit   *)
(* with sequence number 0, and signs it again for the target chain.         *)
Genesis == [payer |-> 2, payee |-> 0, sequence |-> 0]
Pay(a)  == IF a.sequence # 0 THEN a
           ELSE [payer |-> a.payer - 1, payee |-> a.payee + 1, sequence |-> 1]

\* A block names the next committee. An Alpha block is its own anchor.
Block(anchor, next, accounts) == [anchor |-> anchor, next |-> next, accounts |-> accounts]
At(c, h) == IF h = 0 THEN Block(0, Founders, Genesis) ELSE source[c][h]
Tip(c)   == Len(source[c])
ChangesCommittee(c, h) == At(c, h).next # At(c, h - 1).next

\* The height of Alpha's activation block or of Delta's closing block.
Split(c) == Min({h \in 1..Tip(c) : At(c, h).anchor >= Activation} \cup {Never})

-----------------------------------------------------------------------------
(* A node. Everything but `orders` is on disk.                              *)

Steps == <<"none", "activated", "alpha_genesis_verified", "alpha_started",
           "alpha_stable", "delta_genesis_verified", "delta_started", "completed">>
Rank  == [s \in {Steps[i] : i \in DOMAIN Steps} |-> CHOOSE i \in DOMAIN Steps : Steps[i] = s]

\* The files of the target chains, in the order of writing (SwapFiles.java).
Files == <<"attestation", "signing states", "genesis", "pointer">>

NewNode ==
    [head     |-> [alpha |-> 2, delta |-> 0],  \* Its newest source blocks.
     mark     |-> [c \in Chains |-> Never],    \* The last heights that it may sign.
     step     |-> "none",                      \* The swap's step in the journal.
     closed   |-> FALSE,                       \* The journal has SourceClosed.
     files    |-> <<>>,
     accounts |-> [c \in Chains |-> None],     \* What it has inherited.
     orders   |-> {}]                          \* What the swap has told it to do.

HasLeft(v, c) == Owner(v) \in yes /\ node[v].head[c] >= Split(c)

\* The node would sign height h of a source chain (PairLifecycle, SignRecord).
Signs(v, c, h) ==
    /\ h = node[v].head[c] + 1
    /\ Keys(Owner(v)) \cap At(c, h - 1).next # {}
    /\ h <= node[v].mark[c]

\* An order to start a target chain waits for Alpha's mark (DeferredUpgradeCommands).
Started(v, c) == c \in node[v].orders /\ node[v].mark["alpha"] # Never
Runs(v, c)    == Started(v, c) /\ node[v].accounts[c] # None

Become(v, state, action, argument) ==
    /\ node' = [node EXCEPT ![v] = state]
    /\ last' = [action |-> action, node |-> v, argument |-> argument]
    /\ UNCHANGED <<yes, carrier, source, target>>

\* The node executes its next source block. A Delta block waits for its anchor.
Sync(v, c) ==
    LET h == node[v].head[c] + 1
    IN  /\ h <= Tip(c) /\ ~HasLeft(v, c)
        /\ c = "delta" => At(c, h).anchor <= node[v].head["alpha"]
        /\ Become(v, [node[v] EXCEPT !.head[c] = h], "Sync", c)

(* A node that is behind need not catch up. The certificate gives it        *)
(* Alpha's limit, and Delta's accounts prove that Delta no longer needs its *)
(* vote (PairState.java).                                                   *)
ClosedElsewhere(v) == node[v].accounts["delta"] # None
Limit(v, c) ==
    IF HasLeft(v, c) THEN Split(c)
    ELSE IF "leave" \notin node[v].orders THEN Never
    ELSE IF c = "alpha" THEN Activation
    ELSE IF ClosedElsewhere(v) THEN node[v].head[c] + 1 ELSE Never

MayMark(v, c) == node[v].mark[c] = Never /\ Limit(v, c) # Never
Mark(v, c) ==
    /\ MayMark(v, c)
    /\ Become(v, [node[v] EXCEPT !.mark[c] = Limit(v, c)], "Mark", c)

MayClose(v) == \A c \in Chains : node[v].mark[c] # Never
Close(v) ==
    /\ MayClose(v) /\ node[v].step # "none" /\ ~node[v].closed
    /\ Become(v, [node[v] EXCEPT !.closed = TRUE], "Close", "")

\* The orders that follow from the journal (SwapWork.java).
OrderedAt == [leave |-> "activated", alpha |-> "alpha_started", delta |-> "delta_started"]
Orders(step) == {o \in DOMAIN OrderedAt : Rank[OrderedAt[o]] <= Rank[step]}

\* One step of the swap: files, then a journal event, then orders (SwapRules.java).
Step(v) ==
    LET from == node[v].step
        to   == Steps[Rank[from] + 1]
    IN  /\ from # "completed"
        /\ from = "none"          => Owner(v) \in yes /\ Tip("alpha") >= Activation
        /\ from = "alpha_started" => Runs(v, "alpha") /\ target["alpha"] # None
        /\ from = "delta_started" => Runs(v, "delta") /\ target["delta"] # None
        /\ Become(v, [node[v] EXCEPT !.files  = IF to = "alpha_started" THEN Files ELSE @,
                                     !.step   = to,
                                     !.orders = @ \cup (Orders(to) \ Orders(from))],
                  "Step", to)

\* The blocks whose accounts have a valid proof (Inheritance.FromSource).
Provable(c) == {h \in 1..Tip(c) : ChangesCommittee(c, h) /\ At(c, h).anchor = Activation}

\* The node takes the accounts from its own store or from any peer, Alpha's first.
Inherit(v, c) ==
    /\ node[v].accounts[c] = None
    /\ IF c = "alpha" THEN Started(v, c) ELSE Runs(v, "alpha")
    /\ \E h \in Provable(c) :
          Become(v, [node[v] EXCEPT !.accounts[c] = At(c, h).accounts], "Inherit", c)

Work(v) == Step(v) \/ Close(v) \/ \E c \in Chains : Sync(v, c) \/ Mark(v, c) \/ Inherit(v, c)

(* The node dies and restarts (SwapWork.restoreAfterReplay). Being down is  *)
(* the same as taking no steps. If it was writing the target's files, any   *)
(* number of them may exist without the journal event.                      *)
Crash(v) ==
    LET n == node[v]
        most == IF n.step = "alpha_genesis_verified" THEN Len(Files) ELSE Len(n.files)
    IN  \E written \in Len(n.files)..most :
          Become(v, [n EXCEPT !.files = SubSeq(Files, 1, written),
                              !.orders = Orders(n.step),
                              !.mark["alpha"] = IF n.step = "none" THEN @ ELSE Activation],
                 "Crash", written)

-----------------------------------------------------------------------------
(* Blocks. `helpers` is {Byzantine} if that validator signs, and else {}.   *)

\* Delta must not skip an Alpha block that changes the committee (AnchorRules.java).
ValidAnchors ==
    LET parent == At("delta", Tip("delta")).anchor
    IN  {a \in 1..Tip("alpha") :
            a >= parent /\ \A h \in (parent + 1)..(a - 1) : ~ChangesCommittee("alpha", h)}

Extend(c, anchor, next, helpers) ==
    LET parent  == At(c, Tip(c))
        signers == {v \in Nodes : /\ Signs(v, c, Tip(c) + 1)
                                  /\ c = "delta" => anchor <= node[v].head["alpha"]}
    IN  /\ Quorum(KeysAt(signers \cup helpers), parent.next)
        /\ \E pays \in {FALSE, c = carrier} :
              LET accounts == IF pays THEN Pay(parent.accounts) ELSE parent.accounts
              IN  /\ source' = [source EXCEPT ![c] = Append(@, Block(anchor, next, accounts))]
                  /\ last' = [action |-> "SourceBlock", chain |-> c, anchor |-> anchor,
                              pays |-> pays, signers |-> signers]
        /\ UNCHANGED <<yes, carrier, target, node>>

AlphaBlock(helpers) ==
    Tip("alpha") <= Activation /\ Extend("alpha", Tip("alpha") + 1, Remaining, helpers)

\* Delta takes the committee of its anchor. Anchors rise, to keep the model finite.
DeltaBlock(helpers) ==
    \E a \in (Anchors \cap ValidAnchors) \ {At("delta", Tip("delta")).anchor} :
        Extend("delta", a, At("alpha", a).next, helpers)

\* Block 1 names the inherited accounts, so its signers must have the same ones.
TargetBlock(c, helpers) ==
    /\ target[c] = None
    /\ \E accounts \in {node[v].accounts[c] : v \in Nodes} \ {None} :
          LET signers == {v \in Nodes : Runs(v, c) /\ node[v].accounts[c] = accounts}
          IN  /\ Quorum(KeysAt(signers \cup helpers), Voters)
              /\ target' = [target EXCEPT ![c] = IF c = carrier THEN Pay(accounts) ELSE accounts]
              /\ last' = [action |-> "TargetBlock", chain |-> c, signers |-> signers]
    /\ UNCHANGED <<yes, carrier, source, node>>

Consensus(helpers) ==
    AlphaBlock(helpers) \/ DeltaBlock(helpers) \/ \E c \in Chains : TargetBlock(c, helpers)

-----------------------------------------------------------------------------
Init ==
    /\ yes \in Outcomes /\ carrier \in Carriers
    /\ source = [alpha |-> <<Block(1, Voters, Genesis), Block(2, Voters, Genesis)>>,
                 delta |-> <<>>]
    /\ target = [c \in Chains |-> None]
    /\ node = [v \in Nodes |-> NewNode]
    /\ last = [action |-> "Init"]

Next == Consensus({Byzantine}) \/ \E v \in Nodes : Work(v) \/ Crash(v)

\* The honest nodes do not all rest for ever while they could go on by themselves.
Fairness == WF_vars((\E v \in Nodes : Work(v)) \/ Consensus({}))

Spec == Init /\ [][Next]_<<vars, last>> /\ Fairness

-----------------------------------------------------------------------------
(* Properties.                                                              *)

Movers == {v \in Nodes : Owner(v) \in yes}

\* No honest Yes voter signs Alpha above the activation block, or Delta above
\* the closing block.
NoSignatureAfterSplit ==
    \A v \in Movers, c \in Chains :
        LET h == node[v].head[c] + 1 IN Signs(v, c, h) => h <= Split(c)

\* Its signing states forbid that too, whatever blocks it is shown later.
MarksComeFirst ==
    \A v \in Nodes :
        /\ Started(v, "alpha") => Owner(v) \in yes /\ node[v].mark["alpha"] <= Activation
        /\ node[v].closed => \A c \in Chains : node[v].mark[c] <= Split(c)

\* Everybody inherits the transfers up to the split, and no later ones. The
\* supply is kept, and the payee gets the credit once, wherever the transfer was.
EveryCreditOnce ==
    \A c \in Chains :
        /\ \A v \in Nodes : node[v].accounts[c] # None =>
              Split(c) # Never /\ node[v].accounts[c] = At(c, Split(c)).accounts
        /\ target[c] # None =>
              /\ target[c].payer + target[c].payee = Genesis.payer
              /\ target[c].payee = IF c = carrier THEN 1 ELSE 0

(* All honest Yes voters leave the source chains. If they are a quorum of   *)
(* the target committee, they also complete the swap. Approval alone does   *)
(* not imply that quorum, because it counts a Byzantine Yes (README.md).    *)
Done == \A v \in Movers :
           /\ node[v].closed
           /\ Quorum(KeysAt(Movers), Voters) => node[v].step = "completed"

\* The upgrade is certain from the first state on.
UpgradeCompletes == <>[]Done
=============================================================================
