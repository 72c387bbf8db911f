package org.alphadelta.operator.access;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.crypto.KeyFileException;
import org.alphadelta.core.crypto.MissingKey;
import org.alphadelta.core.crypto.ValidatorKeys;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.node.config.ConfigKeys;
import org.alphadelta.node.config.NodeConfig;
import org.alphadelta.node.health.HealthSnapshot.MissedUpgrade;
import org.alphadelta.protocol.genesis.ApprovedUpgrade;
import org.alphadelta.protocol.genesis.ChainStanding;
import org.alphadelta.protocol.genesis.ChainStanding.Position;
import org.alphadelta.protocol.genesis.FollowPolicy;
import org.alphadelta.protocol.genesis.FollowRule;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.governance.GovernanceState;
import org.alphadelta.protocol.ledger.proof.SplitProof;
import org.alphadelta.storage.chain.HomeView;
import org.alphadelta.storage.chain.StoredBlocks;
import org.alphadelta.storage.disk.ReadOnlyDisk;
import org.alphadelta.storage.genesis.CertificateStore;

/** Reads the {@link ChainStanding} of a home's current pair. Its node may be running. */
public record HomeStanding(HomeView view, GenesisPair pair, CommandContext context) {
  /** A home that has a certificate but not the activation block counts as stuck before it. */
  public ChainStanding read(ChainKind kind) throws ConfigException, KeyFileException {
    Optional<SplitProof> split = readSplit(ChainKind.ALPHA);
    Optional<ApprovedUpgrade> upgrade = split.flatMap(this::readApproved).or(this::findCertified);
    if (upgrade.isEmpty()) {
      return ChainStanding.CURRENT;
    }
    MissedUpgrade missed =
        MissedUpgrade.of(upgrade.get(), readGovernance(), readFollowPolicy(), split.isEmpty());
    return ChainStanding.of(kind, this::readPosition, missed.standing());
  }

  private Optional<ApprovedUpgrade> readApproved(SplitProof split) {
    return readGovernance()
        .approvedProposal()
        .map(
            one ->
                new ApprovedUpgrade(
                    pair.id(),
                    one.id(),
                    one.terms(),
                    StoredBlocks.readCommittees(blocks(ChainKind.ALPHA), pair.committee())
                        .current(),
                    split.stayers()));
  }

  private Optional<ApprovedUpgrade> findCertified() {
    return new CertificateStore(new ReadOnlyDisk(), view.home())
        .readAll().stream()
            .map(ApprovedUpgrade::of)
            .filter(one -> one.source().equals(pair.id()))
            .findFirst();
  }

  private FollowPolicy readFollowPolicy() throws ConfigException, KeyFileException {
    NodeConfig config = HomeFiles.loadConfig(view.home(), context);
    List<PublicKey> keys =
        config.role() == NodeConfig.NodeRole.VALIDATOR
            ? HomeFiles.readPublicKeys(config)
            : List.of();
    return new FollowPolicy(
        new FollowRule(
            config.settings().get(ConfigKeys.GENESIS_FOLLOW) == NodeConfig.Follow.SUCCESSION,
            Optional.empty(),
            context::canRun,
            false),
        keys.isEmpty()
            ? Optional.empty()
            : Optional.of(new ValidatorKeys(keys.stream().map(MissingKey::new).toList())),
        HomeFiles.readPins(config),
        Optional.of(pair.id()));
  }

  private GovernanceState readGovernance() {
    return view.hasStore(pair.id(), ChainKind.ALPHA)
        ? StoredBlocks.readGovernance(blocks(ChainKind.ALPHA), pair.id().network())
        : GovernanceState.EMPTY;
  }

  private Position readPosition(ChainKind kind) {
    return readSplit(kind)
        .map(
            split ->
                Position.of(
                    StoredBlocks.readHeight(blocks(kind)),
                    OptionalLong.of(split.header().height())))
        .orElse(Position.BEFORE_SPLIT);
  }

  private Optional<SplitProof> readSplit(ChainKind kind) {
    return view.hasStore(pair.id(), kind) ? StoredBlocks.readSplit(blocks(kind)) : Optional.empty();
  }

  private Path blocks(ChainKind kind) {
    return view.home().blocks(pair.id(), kind);
  }
}
