package org.alphadelta.chaos.history;

import static org.alphadelta.chaos.check.HandMadeRun.A;
import static org.alphadelta.chaos.check.HandMadeRun.B;
import static org.alphadelta.chaos.check.HandMadeRun.key;
import static org.alphadelta.chaos.check.HandMadeRun.prevote;
import static org.alphadelta.chaos.scenario.ChainName.ALPHA;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.alphadelta.chaos.check.HandMadeRun;
import org.alphadelta.chaos.check.verdict.Checker;
import org.alphadelta.chaos.history.Event.TallyServed.Tally;
import org.alphadelta.chaos.history.Event.TallyServed.Votes;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.FromBlock;
import org.alphadelta.node.runtime.UpgradeStep;
import org.alphadelta.protocol.consensus.message.BlockProposal;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.consensus.message.Evidence;
import org.alphadelta.protocol.consensus.message.OwnMessage;
import org.alphadelta.protocol.consensus.message.PolkaCertificate;
import org.alphadelta.protocol.consensus.message.SignedProposal;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.consensus.message.Vote;
import org.alphadelta.protocol.consensus.message.VoteSignature;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.wire.PeerMessage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

class HistoryFileTest {
  private static final ObjectMapper JSON = new ObjectMapper();

  private final HandMadeRun run = new HandMadeRun(Mode.REAL, "v4");
  private final Block block = run.next(ALPHA);
  private final Path file;

  HistoryFileTest(@TempDir Path directory) {
    file = directory.resolve("history.jsonl");
    run.proposes("v2", ALPHA, 0, block);
    run.votes(ALPHA, prevote(1, 0), block.hash(), "v1", "v2", "v3", "v4");
    run.decide(ALPHA, block);
  }

  @Test
  void readsABalanceThatWasStoredWithoutASequenceNumber() {
    Event served = new Event.BalanceServed("v1", ALPHA, 1, HandMadeRun.key("v1"), 7);
    ObjectNode line = HistoryJson.parse(HistoryJson.encode(served)).orElseThrow();
    assertThat(line.remove("next_sequence")).isNotNull();
    assertThat(HistoryJson.toEvent(line)).isEqualTo(served);
  }

  @Test
  void everyKindOfEventComesBackAsItWasWritten() {
    SignedVote vote = run.vote("v4", ALPHA, prevote(Long.MAX_VALUE, 7), null);
    PolkaCertificate polka =
        PolkaCertificate.of(1, 0, A, List.of(new VoteSignature(key("v4"), vote.signature())));
    BlockProposal again = new BlockProposal(1, 2, A, Optional.of(0), PublicKey.of(new byte[32]));
    SignedProposal proposal = new SignedProposal(again, vote.signature(), Optional.of(polka));
    Transmission ping = new Transmission("v1", "v2", PairName.TARGET, new PeerMessage.Ping(7));
    run.send("v4", ALPHA, new ConsensusMessage.VoteMessage(vote));
    run.send(
        "v4",
        ChainName.NEW_DELTA,
        new ConsensusMessage.ProposalMessage(proposal, Optional.empty()));
    run.send(
        "v4",
        ALPHA,
        new ConsensusMessage.HeightAnswer(1, List.of(proposal), List.of(vote), List.of(polka)));
    Stream.of(
            new Event.MessageLost(new Event.MessageSent(999, ping), Optional.of("drop")),
            new Event.PeerDisconnected("v1", "v4", "a \"bad\"\nblock"),
            new Event.SnapshotInstalled("j", ALPHA, 1, A),
            new Event.EvidenceRecorded("v1", ALPHA, new Evidence.DoubleVote(vote, vote)),
            new Event.NodeStopped("v1", Event.StopCause.POWER_LOSS, ""),
            new Event.ChainOpened("v1", ALPHA, 1, Optional.of(new OwnMessage.OfVote(vote))),
            new Event.DiskDamaged("v1"),
            new Event.PaymentStarted(
                1, "v1", new PaymentOrder(ALPHA.kind(), key("v1"), key("j"), 7, Optional.of("k"))),
            new Event.PaymentRepeated(1, "v2", 4),
            new Event.OrderAccepted(1, "v1", ALPHA.pair(), A),
            new Event.PaymentEnded(1, 0, Optional.of(A)),
            new Event.DepositCredited("v1", A, 7),
            new Event.FeedRefused("v1", "behind"),
            new Event.LedgerReconciled("v1", ALPHA, 1, key("j"), 7),
            new Event.NodeRebuilt("v1"),
            new Event.CommandEnded("v1", "backup restore", 7, true),
            new Event.JournalRead(
                "v1",
                List.of(
                    new Claim.Started("dev", "0.4.0", "nothing is recorded"),
                    new Claim.Missed(ALPHA, key("v1"), 1, 3, 2, false),
                    new Claim.ConditionStarted(1, "disk-slow", "node"),
                    new Claim.ConditionEnded(2, "disk-slow", "node", 1),
                    new Claim.BlockTime("vote-recorded", FromBlock.Place.onAlpha(1, A), 7))),
            new Event.OperationStarted(1),
            new Event.NodePlaced("v1", PairName.TARGET),
            new Event.StateShared("v1", ALPHA, 7, HandMadeRun.prevote(2, 1), Optional.empty()),
            new Event.SignatureAnswered(
                "v1",
                ALPHA,
                new OwnMessage.OfVote(run.vote("v1", ALPHA, HandMadeRun.prevote(2, 1), B))),
            new Event.StateAnswered("v1", ALPHA, 5, HandMadeRun.prevote(2, 1)),
            new Event.ClusterReported("v1", List.of("v1b")),
            new Event.VerdictReported(
                "v1", false, List.of(ChainName.values()[0]), List.of(), List.of()),
            new Event.LivenessFailed("v1", "status 503"),
            new Event.ShutdownStarted(Event.EndCause.FINISHED),
            new Event.Interrupted(),
            new Event.OperationEnded(1, Optional.of("refused")),
            new Event.KeyAdded("v1", Roster.deriveKeys("v1 again").publicKey()),
            new Event.HealthReported("v1", List.of()),
            new Event.HealthReported(
                "v1",
                List.of("disk-low", "margin-lost"),
                List.of(new Event.HealthReported.Blame("margin-lost", "v2"))),
            new Event.Inspected("v1", "journals.verified", true, "verified"),
            new Event.SetUpFailed("'adn init' exited with code 1"),
            new Event.StartTimedOut("v1", "node.starting"),
            new Event.ThreadFailed("v1", "node.thread-failed"),
            new Event.ArchiveExited("v1", 137),
            new Event.TallyServed(
                "v1", ALPHA, 1, B, new Tally(new Votes(3, 2, 1), new Votes(0, 1, 0), 2)),
            new Event.VoteTyped("v1", B, true, false),
            new Event.LinksListed("v1", List.of("s1")),
            new Event.WritesLost(
                "v1", false, List.of(new Event.WritesLost.Write("v1/journal", "2 batches"))),
            new Event.FilesVerified("v1", Event.FilesVerified.JOURNAL, 3, "damaged"),
            new Event.OutputSought("v1", "'adn backup create'", "v1.backup", true),
            new Event.MalformedAnswered("v1", "long-memo", Event.ClientInformed.Reply.REFUSED),
            new Event.BalanceServed("v1", ALPHA, 1, HandMadeRun.key("v1"), 7),
            new Event.SignerSigned("v1", ALPHA, new OwnMessage.OfVote(vote)),
            new Event.SignerMisused("v1", ALPHA, new OwnMessage.OfVote(vote)),
            new Event.ChainLeft("v1", ALPHA, 3),
            new Event.BlockShown("v1", ALPHA, B, Optional.empty()),
            new Event.GenesisAccepted("j", HandMadeRun.SOURCE.id()),
            new Event.ProposalDecided("v1", B, true),
            new Event.UpgradeStepReached("v1", UpgradeStep.ALPHA_STABLE),
            new Event.RuleStarted("drop"),
            new Event.RuleFired("drop", "v1", "drops", Optional.of(ping)),
            new Event.RuleEnded("drop"),
            new Event.DefenceTested("half-open", "v1", true, "closed it"),
            new Event.ChangeScheduled("v1", ALPHA, 18),
            new Event.CalmStarted(),
            new Event.Overloaded(700),
            new Event.NodeThawed("v1", 5, 7, true),
            new Event.TrafficCounted("v1", 5, 7),
            new Event.ClientRequested(
                1, "v1", ALPHA, run.transaction("v1", 0, new Payload.TransferPublic(key("j"), 1))),
            new Event.ClientInformed(
                1, Event.ClientInformed.Reply.AFTER_SPLIT, "", OptionalLong.of(2)),
            new Event.FeedSkipped(ALPHA, 1),
            new Event.SupplyServed("v1", ALPHA, 1, 4, 7),
            new Event.ClientAnswered(1, OptionalLong.of(2), "final"),
            new Event.ClientAnswered(2, OptionalLong.empty(), "refused"))
        .forEach(run::add);
    write();

    List<Entry> read = new ArrayList<>();
    HistoryFile.read(file, read::add);
    assertThat(read).isEqualTo(run.entries());
    Set<Class<?>> kinds =
        new HashSet<>(Set.of(Event.LineAltered.class, Event.LineUnreadable.class));
    read.forEach(entry -> kinds.add(entry.event().getClass()));
    assertThat(kinds).containsExactlyInAnyOrder(Event.class.getPermittedSubclasses());
  }

  @Test
  void aBlockIsWrittenOnce() throws IOException {
    write();
    assertThat(Files.readString(file))
        .containsOnlyOnce(Base64.getEncoder().encodeToString(block.canonical().toArray()));
  }

  @Test
  void anotherOrderOfTheFieldsChangesNothing() throws IOException {
    edit(
        lines ->
            lines.replaceAll(
                line -> {
                  ObjectNode fields = parse(line);
                  return fields
                      .set("index", fields.remove("index"))
                      .toPrettyString()
                      .replace('\n', ' ');
                }));
    assertThat(check().verdict()).isEqualTo(Verdict.VALID);
  }

  @ParameterizedTest
  @CsvSource({
    "/transmission, value, '\"nil\"'",
    "/transmission, round, 1",
    "/transmission, to, '\"v9\"'",
    "/transmission, frame, '\"nonsense\"'",
    "/transmission, base64, '\"AAAA\"'",
    "/transmission, base64, null",
    "'', millis, -1",
    "'', digest, 0"
  })
  void anAlteredVoteIsAViolation(String object, String field, String value) throws IOException {
    JsonNode other = JSON.readTree(value);
    edit(
        lines -> {
          int index = prevoteOf("v1", lines);
          ObjectNode vote = parse(lines.get(index));
          vote.withObject(JsonPointer.compile(object)).set(field, other);
          lines.set(index, vote.toString());
        });

    assertThat(check().violatedProperties())
        .extracting(Result.PropertyResult::name)
        .containsExactly("history-intact");
  }

  @Test
  void anHonestVoteWithANewDigestStillLacksItsSignature() {
    Vote other = run.vote("v1", ALPHA, prevote(2, 0), null).vote();
    SignedVote signed = run.vote("v1", ALPHA, prevote(1, 0), block.hash());
    run.send(
        "v1", ALPHA, new ConsensusMessage.VoteMessage(new SignedVote(other, signed.signature())));
    write();

    assertThat(check().violatedProperties())
        .extracting(Result.PropertyResult::name)
        .containsExactly("honest-conduct");
  }

  /** Without the proposal, the prevotes would look unjustified. */
  @Test
  void anyDeletedLineMakesTheVerdictUnknown() throws IOException {
    write();
    List<String> whole = Files.readAllLines(file);
    for (int i = 0; i < whole.size(); i++) {
      List<String> lines = new ArrayList<>(whole);
      String deleted = lines.remove(i);
      Files.write(file, lines);
      assertThat(check().verdict()).as(deleted).isEqualTo(Verdict.UNKNOWN);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 50, 99})
  void aCutFileMakesTheVerdictUnknown(int percent) throws IOException {
    write();
    byte[] whole = Files.readAllBytes(file);
    Files.write(file, Arrays.copyOf(whole, whole.length * percent / 100));
    assertThat(check().verdict()).isEqualTo(Verdict.UNKNOWN);
  }

  @Test
  void aLineThatIsNotJsonMakesTheVerdictUnknown() throws IOException {
    edit(lines -> lines.set(prevoteOf("v1", lines), "{\"index\":"));
    assertThat(check().verdict()).isEqualTo(Verdict.UNKNOWN);
  }

  private static int prevoteOf(String voter, List<String> lines) {
    return IntStream.range(0, lines.size())
        .filter(i -> parse(lines.get(i)).at("/transmission/kind").asString().equals("prevote"))
        .filter(i -> parse(lines.get(i)).at("/transmission/from").asString().equals(voter))
        .findFirst()
        .orElseThrow();
  }

  private static ObjectNode parse(String line) {
    return HistoryJson.parse(line).orElseThrow();
  }

  private void write() {
    run.add(new Event.RunEnded(Event.EndCause.FINISHED));
    try (HistoryFile.Writer writer = HistoryFile.openWriter(file)) {
      run.entries().forEach(writer);
    }
  }

  private void edit(Consumer<List<String>> change) throws IOException {
    write();
    List<String> lines = new ArrayList<>(Files.readAllLines(file));
    change.accept(lines);
    Files.write(file, lines);
  }

  private Result check() {
    Checker checker = run.checker();
    HistoryFile.read(file, checker);
    return checker.result();
  }
}
