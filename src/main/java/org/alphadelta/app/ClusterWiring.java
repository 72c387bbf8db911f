package org.alphadelta.app;

import akka.Done;
import akka.actor.typed.ActorSystem;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.alphadelta.core.PublicText;
import org.alphadelta.node.api.AdminServer;
import org.alphadelta.node.chain.monitor.MemberHeights;
import org.alphadelta.node.cluster.machine.HolderPort;
import org.alphadelta.node.root.JournalView;
import org.alphadelta.node.root.Node;
import org.alphadelta.node.root.NodeSetup;
import org.alphadelta.node.root.SeatStatus;
import org.alphadelta.protocol.genesis.ClusterLine;

/**
 * What the node of a cluster's machine needs from its cluster.
 *
 * @param heights receives the heights and the votes of the chains
 * @param journal takes the machine's own journal, and returns the one to show
 * @param holder takes the admin requests for the validator
 * @param opened is called once, when the ports are open
 */
record ClusterWiring(
    Supplier<SeatStatus> seat,
    ClusterLine line,
    MemberHeights heights,
    UnaryOperator<JournalView> journal,
    HolderPort holder,
    Consumer<OpenNode> opened) {
  record OpenNode(
      ActorSystem<Node.Command> system, NodeSetup setup, AdminServer admin, NodeShutdown shutdown) {

    /** Ends the running term, if any. The result completes when nothing of it runs any more. */
    CompletableFuture<Done> endTerm(PublicText reason, boolean isFenced) {
      CompletableFuture<Done> done = new CompletableFuture<>();
      system.tell(new Node.EndTerm(reason, isFenced, () -> done.complete(Done.getInstance())));
      return done;
    }
  }
}
