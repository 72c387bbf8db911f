package org.alphadelta.node.bootstrap;

import akka.actor.typed.ActorRef;
import com.google.common.collect.Sets;
import com.google.common.math.LongMath;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Cid;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.node.bootstrap.GenesisStore.OpenProposal;
import org.alphadelta.node.runtime.CommandResult;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.node.runtime.ProposalBudget;
import org.alphadelta.protocol.genesis.AccountsRoot;
import org.alphadelta.protocol.genesis.GenesisGenerator;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.GenesisParameters;
import org.alphadelta.protocol.governance.GovernanceRejections;
import org.alphadelta.storage.chain.snapshot.StateFiles;
import org.alphadelta.storage.genesis.ParameterStore;
import org.alphadelta.storage.genesis.SuppliedParameters;
import org.alphadelta.storage.genesis.TrustStore;

/**
 * Fetches the files of upgrade proposals within the {@link ProposalBudget}, and deletes them when
 * no proposal needs them any more. These are the parameter files (the inputs from which a genesis
 * is generated) and the accounts that they name by root hash.
 *
 * <p>The other methods only record facts. {@link #reconcileFiles} derives from these facts what to
 * download, report and delete, so the same code runs when a proposal closes and after a restart.
 */
final class ProposalFiles {
  /** The facts about a stored parameter file that are needed without reading it again. */
  private record Summary(long size, Optional<AccountsRoot> accounts) {}

  private final ParameterStore files;
  private final SuppliedParameters supplied;
  private final KeptParameters kept;
  private final TrustStore trust;
  private final StateFiles state;
  private final ProposalBudget budget;
  private final ParameterRequests requests;
  private final ActorRef<StateFetcher.Command> fetcher;
  private final ActorRef<StateFetcher.Checked> self;

  /** Empty until the governor has reported the proposals. Nothing is deleted before that. */
  private Optional<GenesisStore.Track> tracked = Optional.empty();

  /** The files that are fetched regardless of the budget, with the actors that wait for them. */
  private final Map<Cid, Set<ActorRef<GenesisStore.Stored>>> required = new LinkedHashMap<>();

  /** The files that the journal named at the last report of the governor. */
  private final Set<Cid> journaled = new HashSet<>();

  /** The files of approved proposals and of the chains that this node runs. */
  private final Set<Cid> permanent = new HashSet<>();

  private final Map<Cid, Summary> stored = new HashMap<>();

  /** The accounts whose download has ended, with the reason if they are invalid. */
  private final Map<AccountsRoot, Optional<Rejection>> checked = new HashMap<>();

  private final Set<Cid> reported = new HashSet<>();
  private Map<Hash, Rejection> obstacles = Map.of();
  private List<AccountsDownload.Wanted> downloads = List.of();
  private Optional<Set<Hash>> trees = Optional.empty();
  private Optional<Rejection> diskShortage = Optional.empty();
  private boolean sweepDue;

  /**
   * Creates a tracker without any proposals.
   *
   * @param fetcher downloads and deletes the accounts that parameter files name
   * @param self receives the results of those downloads, and must pass them to {@link
   *     #onAccountsChecked}
   */
  ProposalFiles(
      NodeEnvironment environment,
      ParameterRequests requests,
      ActorRef<StateFetcher.Command> fetcher,
      ActorRef<StateFetcher.Checked> self) {
    this.files = new ParameterStore(environment.disk(), environment.home());
    this.state = new StateFiles(environment.disk(), environment.home().state());
    this.supplied = new SuppliedParameters(environment.disk(), environment.home());
    this.kept = new KeptParameters(environment.disk(), environment.home());
    this.trust = environment.trust();
    this.budget = environment.budget();
    this.requests = requests;
    this.fetcher = fetcher;
    this.self = self;
  }

  void replaceTrackedProposals(GenesisStore.Track list) {
    GenesisStore.Track next = tracked.map(list::mergeWithEarlier).orElse(list);
    Set<Cid> named = new HashSet<>(next.approved());
    next.open().forEach(proposal -> named.addAll(proposal.files()));
    for (Cid cid : journaled) {
      if (!named.contains(cid)) {
        required.remove(cid);
        if (!files.exists(cid)) {
          kept.untrack(cid);
        }
      }
    }
    journaled.clear();
    journaled.addAll(named);
    tracked = Optional.of(next);
    reported.clear();
    sweepDue = true;
  }

  /** Reads a file and its accounts again, and fetches whatever is missing. */
  void markRequired(Cid cid, ActorRef<GenesisStore.Stored> requester) {
    required.computeIfAbsent(cid, key -> new LinkedHashSet<>()).add(requester);
    Optional.ofNullable(stored.remove(cid)).flatMap(Summary::accounts).ifPresent(checked::remove);
    requests.removeIf(other -> other.equals(cid) && files.exists(cid));
  }

  /** Registers the files that were stored before this process started, with their sizes. */
  void registerStoredFiles(Map<Cid, Long> pinned) {
    pinned.forEach(kept::track);
    journaled.addAll(pinned.keySet());
  }

  /** Keeps the files of a chain pair that this node runs, even if a proposal brought them. */
  void keepPermanently(GenesisPair pair) {
    for (ChainKind kind : ChainKind.values()) {
      keepPermanently(
          new Cid(pair.of(kind).header().parameters()), pair.of(kind).parameters().stored());
    }
  }

  private void keepPermanently(Cid cid, Optional<AccountsRoot> accounts) {
    accounts.ifPresent(named -> fetcher.tell(new StateFetcher.Keep(named.root())));
    permanent.add(cid);
    sweepDue = true;
  }

  void onAccountsChecked(StateFetcher.Checked result) {
    checked.put(result.accounts(), result.invalid());
  }

  /** Advances time by {@link ParameterRequests#TICK_MILLIS}. */
  void tick() {
    diskShortage = downloads.isEmpty() ? Optional.empty() : budget.checkDisk();
    requests.tick();
    kept.scanForLostFiles().forEach(requests::startRequesting);
    // The operator may have put a missing file in place.
    requests.missingFiles().stream().filter(files::exists).forEach(this::readAndRegister);
  }

  /** Returns whether this validator needs a file for its own vote or upgrade. */
  boolean isUrgent(Cid cid) {
    return required.containsKey(cid)
        || openProposals().stream().anyMatch(one -> one.supported() && one.files().contains(cid));
  }

  /**
   * Stores a requested file, which the caller has verified against its content id.
   *
   * @param source the sender, for the log
   */
  void storeFetchedFile(Cid cid, Bytes content, String source) {
    if (neededFiles().contains(cid) && !permanent.contains(cid)) {
      files.markProposalOnly(cid);
    }
    registerFile(files.write(content), content);
    LogCode.GOVERNANCE_PARAMETERS_FETCHED
        .with("cid", cid)
        .with("source", source)
        .log("fetched parameter file {} from {}", cid, source);
  }

  /**
   * Stores a valid file that was not fetched, and returns its hash. It stays while it is among
   * {@link SuppliedParameters}, and then for as long as a fetched file would.
   */
  CommandResult storeSuppliedFile(GenesisParameters file) {
    Optional<Rejection> invalid = GenesisGenerator.checkParameters(file);
    if (invalid.isPresent()) {
      return new CommandResult.Refused(invalid.get());
    }
    Cid cid = file.cid();
    if (!permanentFiles().contains(cid)) {
      if (tracked.isEmpty() && !supplied.hasRoomFor(cid)) {
        return CommandResult.notReady(
            "The node does not know yet which of its parameter files it may delete. Try again when it runs its chains, or copy the file to params/"
                + cid
                + ".");
      }
      supplied.add(cid);
      sweepDue = true;
      if (!files.exists(cid)) {
        files.markProposalOnly(cid);
      }
    }
    Bytes content = file.canonical();
    registerFile(files.write(content), content);
    return new CommandResult.Accepted(cid.digest());
  }

  /** Starts and cancels downloads, notifies the waiting actors, and deletes unneeded files. */
  void reconcileFiles() {
    for (Cid cid : tracked.map(GenesisStore.Track::approved).orElse(Set.of())) {
      if (!permanent.contains(cid)) {
        keepPermanently(cid, readAndRegister(cid).flatMap(Summary::accounts));
      }
    }
    Set<Cid> needed = neededFiles();
    stored.keySet().retainAll(needed);
    requests.removeIf(cid -> !needed.contains(cid) && !kept.contains(cid));
    for (Cid cid : needed) {
      if (!stored.containsKey(cid) && !requests.contains(cid) && readAndRegister(cid).isEmpty()) {
        requests.startRequesting(cid);
      }
    }
    checked.keySet().retainAll(accountsNamedBy(needed.stream()));
    sendWantedAccountsIfChanged();
    notifyWaitingActors();
    if (sweepDue && tracked.isPresent()) {
      deleteUnneededFiles(Sets.union(needed, supplied.list()));
      sweepDue = false;
    }
  }

  private List<OpenProposal> openProposals() {
    return tracked.map(GenesisStore.Track::open).orElse(List.of());
  }

  private Set<Cid> neededFiles() {
    Set<Cid> needed = new LinkedHashSet<>(required.keySet());
    openProposals().forEach(proposal -> needed.addAll(proposal.files()));
    return needed;
  }

  private Optional<Summary> readAndRegister(Cid cid) {
    return files.read(cid) instanceof ParameterStore.Found(Bytes content)
        ? Optional.of(registerFile(cid, content))
        : Optional.empty();
  }

  private Summary registerFile(Cid cid, Bytes content) {
    Summary summary =
        new Summary(
            content.length(),
            GenesisParameters.CODEC
                .decode(content)
                .toOptional()
                .flatMap(GenesisParameters::stored));
    stored.put(cid, summary);
    kept.track(cid, content.length());
    requests.removeIf(cid::equals);
    return summary;
  }

  private Stream<Summary> summaries(Stream<Cid> cids) {
    return cids.flatMap(cid -> Stream.ofNullable(stored.get(cid)));
  }

  private List<AccountsRoot> accountsNamedBy(Stream<Cid> cids) {
    return summaries(cids).flatMap(file -> file.accounts().stream()).distinct().toList();
  }

  /** Tells the fetcher which accounts to download and which to keep, if that has changed. */
  private void sendWantedAccountsIfChanged() {
    Map<AccountsRoot, Boolean> budgeted = new LinkedHashMap<>();
    accountsNamedBy(required.keySet().stream()).forEach(named -> budgeted.put(named, false));
    for (OpenProposal proposal : openProposals()) {
      boolean admitted =
          stored.keySet().containsAll(proposal.files()) && findDownloadRefusal(proposal).isEmpty();
      if (proposal.supported() || admitted) {
        accountsNamedBy(proposal.files().stream())
            .forEach(named -> budgeted.merge(named, !proposal.supported(), Boolean::logicalAnd));
      }
    }
    List<AccountsDownload.Wanted> next =
        budgeted.entrySet().stream()
            .filter(entry -> !checked.containsKey(entry.getKey()))
            .map(entry -> new AccountsDownload.Wanted(entry.getKey(), entry.getValue()))
            .toList();
    if (!next.equals(downloads)) {
      downloads = next;
      fetcher.tell(new StateFetcher.Download(next, self));
    }
    // Valid accounts that no admitted proposal names are deleted, so their result no longer holds.
    checked
        .entrySet()
        .removeIf(one -> one.getValue().isEmpty() && !budgeted.containsKey(one.getKey()));
    Set<Hash> roots = new HashSet<>();
    budgeted.keySet().forEach(named -> roots.add(named.root()));
    if (tracked.isPresent() && !trees.equals(Optional.of(roots))) {
      trees = Optional.of(roots);
      fetcher.tell(new StateFetcher.Retain(roots));
    }
  }

  /** Returns the reason why this node does not download a proposal's accounts, if there is one. */
  private Optional<Rejection> findDownloadRefusal(OpenProposal proposal) {
    List<AccountsRoot> accounts = accountsNamedBy(proposal.files().stream());
    Optional<Rejection> invalid =
        accounts.stream()
            .flatMap(named -> checked.getOrDefault(named, Optional.empty()).stream())
            .findFirst()
            .map(
                why ->
                    GovernanceRejections.proposalYieldsNoGenesis(
                        "Its accounts are invalid: " + why.message()));
    if (invalid.isPresent() || proposal.supported()) {
      return invalid;
    }
    long bytes = summaries(proposal.files().stream()).mapToLong(Summary::size).sum();
    long count =
        accounts.stream()
            .filter(named -> !state.hasPermanentAccounts(named))
            .mapToLong(AccountsRoot::count)
            .reduce(0, LongMath::saturatedAdd);
    return budget.checkDownload(bytes, count);
  }

  /** Returns the reason why the accounts of a proposal are not stored, if its files are. */
  private Optional<Rejection> findWhyAccountsAreMissing(OpenProposal proposal) {
    if (!stored.keySet().containsAll(proposal.files())) {
      return Optional.empty();
    }
    return findDownloadRefusal(proposal)
        .or(
            () ->
                accountsNamedBy(proposal.files().stream()).stream()
                    .filter(named -> !checked.containsKey(named))
                    .findFirst()
                    .map(
                        named ->
                            diskShortage
                                .filter(shortage -> !proposal.supported())
                                .orElse(GovernanceRejections.accountsMissing(named.toString()))));
  }

  private void notifyWaitingActors() {
    for (Cid cid : List.copyOf(required.keySet())) {
      findCompleteFile(cid)
          .ifPresent(
              file -> {
                required.getOrDefault(cid, Set.of()).forEach(to -> to.tell(file));
                required.put(cid, new LinkedHashSet<>());
              });
    }
    tracked.map(GenesisStore.Track::replyTo).ifPresent(this::reportToGovernor);
  }

  private void reportToGovernor(ActorRef<GenesisStore.Report> governor) {
    Map<Hash, Rejection> now = new HashMap<>();
    for (OpenProposal proposal : openProposals()) {
      findWhyAccountsAreMissing(proposal).ifPresent(why -> now.put(proposal.id(), why));
    }
    if (!now.equals(obstacles)) {
      obstacles = now;
      governor.tell(new GenesisStore.Obstacles(now));
    }
    openProposals().stream()
        .flatMap(proposal -> proposal.files().stream())
        .flatMap(cid -> findCompleteFile(cid).stream())
        .filter(file -> reported.add(file.cid()))
        .forEach(governor::tell);
  }

  /** Returns the report for a file if both the file and its accounts are stored. */
  private Optional<GenesisStore.Stored> findCompleteFile(Cid cid) {
    return Optional.ofNullable(stored.get(cid))
        .filter(file -> file.accounts().map(this::hasPassedValidation).orElse(true))
        .map(file -> new GenesisStore.Stored(cid, file.size()));
  }

  private boolean hasPassedValidation(AccountsRoot named) {
    return Optional.empty().equals(checked.get(named));
  }

  /** A node that follows an upgrade by its certificate may have no proposal that names them. */
  private Set<Cid> permanentFiles() {
    Set<Cid> all = new HashSet<>(permanent);
    trust.get().undisputedCertificates().forEach(one -> all.addAll(one.terms().parameterFiles()));
    return all;
  }

  private void deleteUnneededFiles(Set<Cid> needed) {
    Set<Cid> neededForEver = permanentFiles();
    for (Cid cid : files.listProposalOnlyFiles()) {
      if (neededForEver.contains(cid)) {
        files.markPermanent(cid);
      } else if (!needed.contains(cid)) {
        kept.untrack(cid);
        requests.removeIf(cid::equals);
        files.deleteProposalOnlyFile(cid);
      }
    }
  }
}
