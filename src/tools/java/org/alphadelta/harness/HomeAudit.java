package org.alphadelta.harness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.alphadelta.consensus.message.Certificates;
import org.alphadelta.consensus.message.Position;
import org.alphadelta.consensus.signing.SignRecord;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.ledger.CertifiedBlock;
import org.alphadelta.store.chain.LevelBlockStore;
import org.alphadelta.store.disk.FileDisk;
import org.alphadelta.store.disk.HomeLayout;
import org.alphadelta.store.signing.FileSignState;

/**
 * Audits the home directories of stopped nodes. It opens copies of the block stores and changes no
 * node's files.
 *
 * <p>Every block must have a valid commit certificate and name its parent's hash, and all nodes
 * must have the same blocks. Every block that a node reported as final must still be stored. Each
 * validator's double-signing protection file must be at least as recent as the last signature seen
 * from that validator.
 */
public final class HomeAudit {
  private final GenesisPairId pair;
  private final Path scratch;
  private final SignatureVerifier verifier;
  private final List<String> lost = new ArrayList<>();
  private final List<String> damaged = new ArrayList<>();
  private final Map<ChainKind, Map<String, List<Hash>>> chains = new EnumMap<>(ChainKind.class);
  private long certificates;
  private int signStates;

  public HomeAudit(GenesisPairId pair, Path scratch, SignatureVerifier verifier) {
    this.pair = pair;
    this.scratch = scratch;
    this.verifier = verifier;
  }

  /** Audits all homes. Call it once, and then read the results. */
  public void run(List<LiveMember> members, ReportedBlocks reported, SignatureRegistry signatures) {
    for (ChainKind kind : ChainKind.values()) {
      Map<String, List<Hash>> byName = new LinkedHashMap<>();
      for (LiveMember member : members) {
        byName.put(member.name(), read(member, kind));
      }
      members.stream()
          .collect(Collectors.groupingBy(LiveMember::key, TreeMap::new, Collectors.toList()))
          .forEach((key, machines) -> signStates(machines, kind, signatures.newest(kind, key)));
      chains.put(kind, byName);
      agree(kind, byName);
      kept(kind, byName, reported);
    }
    lost.addAll(reported.conflicts());
  }

  /**
   * Describes the blocks that a node reported as decided during the test, but that are now missing
   * or different on some node's disk.
   */
  public List<String> lost() {
    return List.copyOf(lost);
  }

  /**
   * Describes the defects that the audit found apart from lost blocks, such as invalid certificates
   * or outdated signing states.
   */
  public List<String> damaged() {
    return List.copyOf(damaged);
  }

  public long certificates() {
    return certificates;
  }

  public int signStates() {
    return signStates;
  }

  /** Returns the lowest height among all nodes. */
  public long height(ChainKind kind) {
    return chains.getOrDefault(kind, Map.of()).values().stream()
        .mapToLong(List::size)
        .min()
        .orElse(0);
  }

  private List<Hash> read(LiveMember member, ChainKind kind) {
    Path copy = scratch.resolve(member.name() + "-" + kind.label());
    copy(new HomeLayout(member.home()).blocks(pair, kind), copy);
    List<Hash> hashes = new ArrayList<>();
    try (LevelBlockStore store = LevelBlockStore.open(copy)) {
      Hash previous = pair.hash(kind);
      for (long height = 1; height <= store.height(); height++) {
        Optional<CertifiedBlock> block = store.block(height);
        Optional<String> fault = fault(store, kind, height, previous, block);
        if (fault.isPresent()) {
          damaged.add(member.name() + " " + kind + " block " + height + ": " + fault.get());
          break;
        }
        previous = block.orElseThrow().block().hash();
        hashes.add(previous);
      }
    }
    return hashes;
  }

  private Optional<String> fault(
      LevelBlockStore store,
      ChainKind kind,
      long height,
      Hash previous,
      Optional<CertifiedBlock> at) {
    if (at.isEmpty()) {
      return Optional.of("is missing");
    }
    CertifiedBlock block = at.get();
    if (block.block().height() != height || !block.block().header().previous().equals(previous)) {
      return Optional.of("does not link to the previous block");
    }
    if (block.certificate().height() != height
        || !block.certificate().value().equals(block.block().hash())) {
      return Optional.of("has the certificate of another block");
    }
    Optional<Committee> committee = store.committee(block.block().header().committee());
    if (committee.isEmpty()) {
      return Optional.of("names an unknown committee");
    }
    ChainId chain = pair.chain(kind);
    certificates++;
    return Certificates.verify(block.certificate(), chain, committee.get(), verifier)
        .map(Rejection::sentence);
  }

  private void agree(ChainKind kind, Map<String, List<Hash>> byName) {
    List<Hash> longest =
        byName.values().stream().reduce(List.of(), (a, b) -> b.size() > a.size() ? b : a);
    byName.forEach(
        (name, hashes) -> {
          for (int i = 0; i < hashes.size(); i++) {
            if (!hashes.get(i).equals(longest.get(i))) {
              lost.add(kind + " block " + (i + 1) + " differs on " + name);
            }
          }
        });
  }

  /**
   * Checks that no block was lost after a node reported it as decided. The block must be stored by
   * every node that reported it, and by every other node that has reached its height.
   */
  private void kept(ChainKind kind, Map<String, List<Hash>> byName, ReportedBlocks reported) {
    reported
        .of(kind)
        .forEach(
            (height, report) ->
                byName.forEach(
                    (name, hashes) -> {
                      boolean there = hashes.size() >= height;
                      boolean same = there && hashes.get((int) (height - 1)).equals(report.hash());
                      if (there ? !same : report.reporters().contains(name)) {
                        lost.add(
                            kind
                                + " block "
                                + height
                                + " "
                                + report.hash()
                                + ", reported by "
                                + report.reporters()
                                + ", is not stored by "
                                + name);
                      }
                    }));
  }

  /**
   * Checks that a validator's newest signature seen on the network is recorded on disk. If the
   * validator runs on several machines, a record on one machine is enough.
   */
  private void signStates(List<LiveMember> machines, ChainKind kind, Position seen) {
    List<Position> known = machines.stream().flatMap(m -> signState(m, kind).stream()).toList();
    if (known.stream().noneMatch(watermark -> watermark.compareTo(seen) >= 0)) {
      damaged.add(
          machines.stream().map(LiveMember::name).toList()
              + " "
              + kind
              + " signed "
              + seen
              + ", but the signing states reach only "
              + known);
    }
  }

  private Optional<Position> signState(LiveMember member, ChainKind kind) {
    FileSignState state =
        new FileSignState(
            new FileDisk(),
            new HomeLayout(member.home()),
            pair.chain(kind),
            new ValidatorId(member.key()));
    try {
      signStates++;
      return state.load().map(SignRecord::watermark);
    } catch (IOException e) {
      damaged.add(member.name() + " " + kind + " signing state: " + e.getMessage());
      return Optional.empty();
    } finally {
      state.close();
    }
  }

  private static void copy(Path from, Path to) {
    try {
      Files.createDirectories(to);
      try (Stream<Path> files = Files.list(from)) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          Files.copy(file, to.resolve(file.getFileName()));
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
