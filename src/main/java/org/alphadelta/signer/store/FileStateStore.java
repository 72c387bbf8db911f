package org.alphadelta.signer.store;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.Lists;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.signer.FileMessage;
import org.alphadelta.signer.guard.GuardState;
import org.alphadelta.signer.state.StateStore;
import org.alphadelta.signer.state.ValidatorState;
import org.alphadelta.storage.conversion.Conversion;
import org.alphadelta.storage.disk.CheckedFile;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.FileTree;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.HomeLock;
import org.alphadelta.storage.disk.ReadOnlyDisk;
import org.alphadelta.storage.disk.StoreDamage;
import org.alphadelta.storage.signing.SigningFolder;
import org.alphadelta.storage.signing.StateClaim;

/**
 * A signer's state in its folder {@code signing/}.
 *
 * <p>Each chain has its {@link ChainFiles} and its own lock in memory, so Alpha and Delta do not
 * wait for each other's sync. Only the process that has locked the directory uses those files.
 *
 * <p>The {@link ValidatorState} is the file {@code validator}, which the operator's commands write
 * too. A writer holds {@code validator.lock}. Readers need no lock, because the file is replaced
 * atomically, so a command that hangs holds up no vote.
 *
 * <p>A commit that changes several files first stores all of its values in {@code validator}. If it
 * is interrupted after that, the next start finishes it.
 */
public final class FileStateStore implements StateStore {
  private static final Duration LOCK_WAIT = Duration.ofSeconds(2);
  private static final Duration LOCK_POLL = Duration.ofMillis(5);

  /**
   * The content of the file {@code validator}.
   *
   * @param unfinished committed states that their chains' own files may still lack
   */
  @Encoded(name = "signer state file", maxBytes = ValidatorState.MAX_BYTES)
  record Content(
      @Field(1) ValidatorState validator,
      @Field(value = 2, max = FileMessage.MAX_CHAINS) List<GuardState> unfinished)
      implements Canonical {
    static final Codec<Content> CODEC = Codec.of(Content.class);
  }

  private record Cached(Bytes bytes, Content content) {}

  private final SignerHome home;
  private final ValidatorId validator;
  private final Optional<Runnable> unlock;
  private final Supplier<ValidatorState> first;

  /**
   * Converts the directory before the first commit, or finishes one that a full disk has stopped.
   */
  private volatile Runnable beforeCommit = () -> {};

  private final Lock finishing = new ReentrantLock();
  private final Map<ChainId, Lock> chainLocks = new ConcurrentHashMap<>();
  private final Map<ChainId, ChainFiles> chainFiles = new ConcurrentHashMap<>();

  /** No command writes beside a node, so its votes need not read the file again. */
  private boolean isOnlyWriter;

  /** Saves decoding an unchanged file for each vote. */
  private volatile Optional<Cached> cached = Optional.empty();

  /** The last content that is known to survive a power cut. */
  private volatile Optional<Content> durable = Optional.empty();

  /** After a failed write, nobody knows what the files hold. */
  private volatile Optional<RuntimeException> failure = Optional.empty();

  /** {@code unlock} is present if this process has locked the directory. */
  private FileStateStore(
      SignerHome home,
      ValidatorId validator,
      Optional<Runnable> unlock,
      Supplier<ValidatorState> first) {
    this.home = home;
    this.validator = validator;
    this.unlock = unlock;
    this.first = first;
  }

  private FileStateStore(SignerHome home, Optional<Runnable> unlock) {
    this(home, home.readSettings().identity(), unlock, () -> EarlierFiles.readSigner(home));
  }

  /**
   * Opens the state in the home of a node, which the caller has locked. Nothing is written before
   * the first commit, so the earlier release can still open a home whose start is refused.
   *
   * @param first builds the state of a home that has none for this validator
   */
  public static FileStateStore inNodeHome(
      SignerHome home, ValidatorId validator, Supplier<ValidatorState> first) {
    var store = new FileStateStore(home, validator, Optional.of(() -> {}), first);
    store.isOnlyWriter = true;
    store.beforeCommit =
        () -> {
          Conversion.ofHome(home.disk(), home.layout()).run();
          store.finishEarlierWork();
        };
    return store;
  }

  /** Locks the directory, converts earlier files, and finishes an interrupted commit. */
  public static FileStateStore open(SignerHome home) {
    return open(home, HomeLock.acquire(home.layout()));
  }

  /** Like {@link #open(SignerHome)}, and takes over the directory's lock. */
  public static FileStateStore open(SignerHome home, HomeLock lock) {
    var store = new FileStateStore(home, Optional.of(lock::close));
    try {
      store.prepareFiles();
      return store;
    } catch (RuntimeException refused) {
      store.close();
      throw refused instanceof Busy busy ? busy.toOperatorError() : refused;
    }
  }

  /** Returns a store that works beside a running signer. It offers no chain's state. */
  public static FileStateStore besideSigner(SignerHome home) {
    return new FileStateStore(home, Optional.empty());
  }

  static boolean exists(SignerHome home) {
    return home.disk().exists(path(home));
  }

  /** Creates the file {@code validator} of a directory that no process uses. */
  static void writeValidator(Disk disk, HomeLayout home, ValidatorState state) {
    new CheckedFile(disk, home.validatorState(), ValidatorState.MAX_BYTES)
        .replace(new Content(state, List.of()).canonical());
  }

  /** Deletes a state that is kept elsewhere now. It {@link #exists} until nothing else is left. */
  static void delete(SignerHome home) {
    Path folder = home.layout().signing();
    home.disk()
        .list(folder, name -> name.endsWith(".state") || name.endsWith(".committee"))
        .forEach(name -> new FileTree(home.disk(), folder.resolve(name)).delete());
    new StateClaim(home.disk(), home.layout()).delete();
    new FileTree(home.disk(), path(home)).delete();
  }

  /** Converts earlier files, unless a signer of their release still runs on them. */
  public static void requireConverted(SignerHome home) {
    if (!exists(home) && !home.isShared()) {
      if (HomeLock.findHolder(home.layout()).isPresent()) {
        throw new OperatorError(
            ExitCode.WRONG_BUILD,
            "An earlier version of adn is serving "
                + home.root()
                + ". Restart the signer with this version, and repeat the command.");
      }
      open(home).close();
    }
  }

  private void prepareFiles() {
    Conversion.ofSigner(home.disk(), home.layout(), this::readContent, this::completeValidatorFile)
        .run(line -> {});
    completeValidatorFile();
    readValidator().chains().forEach(this::openChain);
  }

  private void finishEarlierWork() {
    completeValidatorFile();
    beforeCommit = () -> {};
  }

  /** Writes the file of a new signer, or finishes an interrupted commit. */
  private void completeValidatorFile() {
    boolean exists = readFile().isPresent();
    Content found = readContent();
    boolean isReady =
        exists && found.equals(new Content(withChainsOnDisk(found.validator()), List.of()));
    if (!isReady) {
      HomeLock lock = lockValidatorFile();
      try (lock) {
        Content content = readContent();
        syncIfNew(content);
        content.unfinished().forEach(this::writeChain);
        writeContent(new Content(withChainsOnDisk(content.validator()), List.of()));
      }
    }
    syncIfNew(readContent());
    EarlierFiles.delete(home);
  }

  /** A chain whose file is lost is not served. The history keeps it from starting afresh. */
  private ValidatorState withChainsOnDisk(ValidatorState state) {
    List<ChainId> found =
        new SigningFolder(home.layout())
            .readStatesOf(validator).stream().map(SignRecord::chain).toList();
    return state.edit(
        next -> {
          next.chains.retainAll(found);
          next.chains.addAll(found);
        });
  }

  @Override
  public ValidatorState readValidator() {
    return readContent().validator();
  }

  @Override
  public Optional<GuardState> readChain(ChainId chain) {
    Lock lock = lockOf(chain);
    lock.lock();
    try {
      return openChain(chain).read();
    } finally {
      lock.unlock();
    }
  }

  @Override
  public boolean commit(Reads reads, Writes writes) {
    finishing.lock();
    try {
      beforeCommit.run();
    } finally {
      finishing.unlock();
    }
    List<ChainId> ordered = new ArrayList<>(reads.chains().keySet());
    ordered.sort(Comparator.comparing(chain -> chain.canonical().hex()));
    List<Lock> locks = Lists.transform(ordered, this::lockOf);
    boolean isDirect = isOneWrite(reads, writes);
    // The file's lock comes first, so that no chain is locked while a command is awaited.
    Optional<HomeLock> fileLock = isDirect ? Optional.empty() : Optional.of(lockValidatorFile());
    locks.forEach(Lock::lock);
    try {
      return compareAndWrite(reads, writes, isDirect);
    } catch (RuntimeException failed) {
      // A full disk has torn no file, and nothing signs on a chain that is just being created.
      if (!isDirect
          && unlock.isPresent()
          && failed instanceof DiskFailure disk
          && !disk.mayHaveLostWrites()
          && writes.chains().stream()
              .allMatch(next -> Optional.empty().equals(reads.chains().get(next.chain())))) {
        beforeCommit = this::finishEarlierWork;
      } else {
        failure = Optional.of(failed);
      }
      throw failed;
    } finally {
      locks.forEach(Lock::unlock);
      fileLock.ifPresent(HomeLock::close);
    }
  }

  private static boolean isOneWrite(Reads reads, Writes writes) {
    if (writes.validator().isPresent() || writes.chains().size() > 1) {
      return false;
    }
    if (writes.chains().isEmpty()) {
      return true;
    }
    GuardState next = writes.chains().getFirst();
    return ChainFiles.isOneWrite(reads.chains().getOrDefault(next.chain(), Optional.empty()), next);
  }

  private boolean compareAndWrite(Reads reads, Writes writes, boolean isDirect) {
    if (failure.isPresent()) {
      throw failure.get();
    }
    Content now = readContent();
    if (!now.validator().equals(reads.validator())) {
      return false;
    }
    for (var read : reads.chains().entrySet()) {
      if (!openChain(read.getKey()).read().equals(read.getValue())) {
        return false;
      }
    }
    syncIfNew(now);
    if (isDirect) {
      writes.chains().forEach(this::writeChain);
      return true;
    }
    ValidatorState next = writes.validator().orElse(now.validator());
    if (!writes.chains().isEmpty()) {
      writeContent(new Content(next, writes.chains()));
      writes.chains().forEach(this::writeChain);
    }
    // A command keeps the unfinished commit of a signer that has crashed.
    writeContent(new Content(next, now.unfinished()));
    return true;
  }

  /** Another process may have renamed the file, and died before it synced the folder. */
  private void syncIfNew(Content content) {
    if (!durable.equals(Optional.of(content))) {
      home.disk().syncDirectory(home.layout().signing());
      durable = Optional.of(content);
    }
  }

  /** A file that was there has gone with its volume. It must not pass for an empty state. */
  private Content readContent() {
    boolean wasThere = cached.isPresent();
    if (wasThere && isOnlyWriter) {
      return cached.orElseThrow().content();
    }
    Optional<Content> found = readFile();
    if (found.isEmpty() && wasThere) {
      throw new DiskFailure("read", path(home), "no such file");
    }
    return found.orElseGet(() -> new Content(first.get(), List.of()));
  }

  /** A node's home may get another key. The state of the last one then counts for nothing. */
  private Optional<Content> readFile() {
    Optional<Content> found = file(ReadOnlyDisk.unbuffered()).readOrThrow().map(this::decode);
    if (found.isEmpty() || found.get().validator().validator().equals(validator)) {
      return found;
    }
    if (home.exists()) {
      throw new StoreDamage(
          path(home), 0, "the file belongs to another validator than signer.conf");
    }
    return Optional.empty();
  }

  private Content decode(Bytes bytes) {
    Optional<Cached> known = cached.filter(last -> last.bytes().equals(bytes));
    if (known.isPresent()) {
      return known.get().content();
    }
    Content content =
        Content.CODEC.decode(bytes).orThrow(why -> new StoreDamage(path(home), 0, why.sentence()));
    if (content.validator().validator().equals(validator)) {
      cached = Optional.of(new Cached(bytes, content));
    }
    return content;
  }

  private void writeContent(Content content) {
    Bytes bytes = content.canonical();
    var readable =
        Content.CODEC.decode(bytes).orThrow(why -> new StoreDamage(path(home), 0, why.sentence()));
    file(home.disk()).replace(bytes);
    cached = Optional.of(new Cached(bytes, readable));
    durable = Optional.of(readable);
  }

  private void writeChain(GuardState next) {
    openChain(next.chain()).write(next);
  }

  /** The caller has the chain's lock. */
  private ChainFiles openChain(ChainId chain) {
    if (unlock.isEmpty()) {
      throw new IllegalStateException("a chain's state needs the lock of the signer's directory");
    }
    // computeIfAbsent would hold the map's monitor during a sync, and so hold up the other chain.
    if (!chainFiles.containsKey(chain)) {
      chainFiles.put(chain, new ChainFiles(home.disk(), home.layout(), chain, validator));
    }
    return requireNonNull(chainFiles.get(chain));
  }

  private Lock lockOf(ChainId chain) {
    return chainLocks.computeIfAbsent(chain, any -> new ReentrantLock(true));
  }

  private HomeLock lockValidatorFile() {
    Path folder = home.layout().signing();
    home.disk().mkdirs(folder);
    for (long left = LOCK_WAIT.dividedBy(LOCK_POLL); left > 0; left--) {
      if (HomeLock.tryAcquire(folder, folder.resolve("validator.lock"))
          instanceof HomeLock.Taken(HomeLock lock)) {
        return lock;
      }
      LockSupport.parkNanos(LOCK_POLL.toNanos());
    }
    throw new Busy(
        "The signer's state is locked by the process whose id is in signing/validator.lock. End that process if it hangs.");
  }

  private CheckedFile file(Disk disk) {
    return new CheckedFile(disk, path(home), ValidatorState.MAX_BYTES);
  }

  static Path path(SignerHome home) {
    return home.layout().validatorState();
  }

  @Override
  public void close() {
    chainFiles.values().forEach(ChainFiles::close);
    unlock.ifPresent(Runnable::run);
  }
}
