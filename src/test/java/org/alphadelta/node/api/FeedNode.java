package org.alphadelta.node.api;

import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import org.alphadelta.Records;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.journal.NodeEvents;
import org.alphadelta.node.api.http.Answer;
import org.alphadelta.node.api.http.HttpGateway;
import org.alphadelta.node.api.http.HttpOperation;
import org.alphadelta.node.api.http.RouteTable;
import org.alphadelta.node.api.json.FeedApi.FeedJson;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.bootstrap.ServedGenesis;
import org.alphadelta.node.chain.ledger.ChainLedger;
import org.alphadelta.node.chain.ledger.LedgerView;
import org.alphadelta.node.root.NodePort;
import org.alphadelta.node.root.PairSelector;
import org.alphadelta.node.runtime.ProcessorDemand;
import org.alphadelta.operator.client.NodeHttpClient;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.IndexUnavailable;
import org.alphadelta.protocol.ledger.Ledger;
import org.alphadelta.protocol.ledger.LedgerStep;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.storage.chain.LevelBlockStore;
import org.alphadelta.storage.chain.records.Retention;
import org.alphadelta.storage.disk.HomeLayout;
import org.awaitility.Awaitility;

/**
 * The real public port in front of real block stores, which execute the blocks of {@link
 * FeedStory}.
 */
final class FeedNode implements AutoCloseable {
  static final Retention INDEXED = Retention.STANDARD.withAccountIndex(true);
  private static final NodePort OTHERWISE = new FakeNode();

  private final Path directory;
  private final Retention retention;
  private final List<GenesisPair> pairs = new CopyOnWriteArrayList<>();
  private final Map<ChainId, ChainLedger.View> views = new ConcurrentHashMap<>();
  private final org.alphadelta.node.api.http.HttpServer server;
  final NodeHttpClient client;

  /** Changes the responses of the feed. */
  volatile UnaryOperator<FeedJson> lie = page -> page;

  /** The chain and the height of each whole block that was asked for. */
  final List<String> servedBlocks = new CopyOnWriteArrayList<>();

  /** Whether further blocks arrive in batches, without the certificates that are not needed. */
  boolean catchesUp;

  FeedNode(Path directory, Retention retention) {
    this.directory = directory;
    this.retention = retention;
    NodePort port =
        (NodePort)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {NodePort.class},
                (self, method, arguments) -> answer(method, arguments));
    List<HttpOperation> routes =
        Json.mapList(RestServer.endpoints(port, NodeEvents.codecs(), List.of()), this::lying);
    HttpGateway gateway =
        new HttpGateway(
            new RouteTable(routes),
            token -> Optional.empty(),
            RestSettings.STANDARD.clients(),
            Optional.empty(),
            ProcessorDemand.alwaysBusy());
    server =
        org.alphadelta.node.api.http.HttpServer.listen(
                "127.0.0.1", 0, gateway, RestSettings.STANDARD.connectionLimits(), Optional.empty())
            .serve();
    client = NodeHttpClient.at(URI.create("http://" + server));
  }

  private HttpOperation lying(HttpOperation route) {
    HttpOperation.Handler changed =
        call ->
            Answer.ok(
                lie.apply(Json.read(route.handler().handle(call).body().utf8(), FeedJson.class)));
    HttpOperation.Handler counted =
        call -> {
          servedBlocks.add(call.pathParam("chain") + " " + call.pathParam("block"));
          return route.handler().handle(call);
        };
    return switch (route.contract().id()) {
      case "listTransfers" -> Records.with(route, "handler", changed);
      case "getBlock" -> Records.with(route, "handler", counted);
      default -> route;
    };
  }

  /** Executes all blocks of these generations. */
  FeedNode with(FeedStory.Era... eras) {
    for (FeedStory.Era era : eras) {
      upTo(era, ChainKind.ALPHA, Long.MAX_VALUE).upTo(era, ChainKind.DELTA, Long.MAX_VALUE);
    }
    return this;
  }

  /** Opens a chain, and executes and prunes its blocks up to a height. */
  FeedNode upTo(FeedStory.Era era, ChainKind kind, long height) {
    ChainLedger.View view =
        views.computeIfAbsent(
            era.pair().id().chain(kind),
            chain -> {
              LevelBlockStore store =
                  LevelBlockStore.open(
                      new HomeLayout(directory).blocks(era.pair().id(), kind), retention);
              return new ChainLedger.View(
                  era.pair().of(kind),
                  ChainHead.restore(store.initialize(era.head(kind).origin()), store),
                  store,
                  List.of());
            });
    ChainHead head = view.head();
    List<CertifiedBlock> blocks = era.blocks(kind).stream().limit(height).toList();
    for (int end = (int) head.height() + 1; end <= blocks.size(); end++) {
      if (catchesUp
          && end > 1
          && end < blocks.size()
          && !blocks.get(end - 1).block().header().changesCommittee()) {
        continue;
      }
      LedgerStep step =
          Ledger.apply(
              head,
              TestChains.batch(blocks.subList((int) head.height(), end)),
              era.chains().view,
              TestChains.VERIFIER);
      head = ((LedgerStep.Applied) step).storeIn(view.store());
    }
    ((LevelBlockStore) view.store()).prune();
    views.put(head.chain(), Records.with(view, "head", head));
    if (!pairs.contains(era.pair())) {
      pairs.addFirst(era.pair());
    }
    return this;
  }

  void awaitIndexes(PublicKey owner) {
    for (LedgerView view : views.values()) {
      Awaitility.await()
          .atMost(Duration.ofMinutes(1))
          .pollInterval(Duration.ofMillis(5))
          .ignoreException(IndexUnavailable.class)
          .untilAsserted(
              () -> view.accountIndex().orElseThrow().heightsUpFrom(owner, 1).forEach(at -> {}));
    }
  }

  private Object answer(Method method, Object[] arguments) throws ReflectiveOperationException {
    return switch (method.getName()) {
      case "pairs" -> CompletableFuture.completedFuture(Json.mapList(pairs, GenesisPair::id));
      case "view" ->
          CompletableFuture.completedFuture(
              view((PairSelector) arguments[0], (ChainKind) arguments[1]));
      case "genesis" ->
          CompletableFuture.completedFuture(
              Optional.of(
                  new ServedGenesis(
                      pairs.getFirst(),
                      List.of(),
                      FeedStory.CERTIFICATES.subList(0, pairs.getFirst().id().generation()))));
      default -> method.invoke(OTHERWISE, arguments);
    };
  }

  private Optional<LedgerView> view(PairSelector name, ChainKind kind) {
    return pairs.stream()
        .map(GenesisPair::id)
        .filter(pair -> name.generation().orElse(pair.generation()) == pair.generation())
        .findFirst()
        .map(pair -> views.get(pair.chain(kind)));
  }

  @Override
  public void close() {
    client.shutdown();
    server.close();
    views.values().forEach(view -> ((LevelBlockStore) view.store()).close());
  }
}
