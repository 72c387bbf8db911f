package org.alphadelta.node.cluster;

import static com.google.common.base.Preconditions.checkArgument;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.alphadelta.storage.disk.HomeLayout;

/**
 * Identifies a file that a cluster keeps in its database. A row becomes a path only through a key,
 * so no row can name any other file. The text of a key is the one that all releases have stored.
 */
sealed interface FileKey {
  /** Returns the text of the column {@code name}. */
  String name();

  Path path(HomeLayout home);

  /** Returns empty for any text that is no key. */
  static Optional<FileKey> parse(String name) {
    List<String> parts = List.of(name.split("/", -1));
    try {
      FileKey key =
          switch (parts.size()) {
            case 3 -> new Certificate(parts.get(2));
            case 4 -> new ConsensusLog(parts.get(1), parts.get(2));
            default -> new SigningFile(parts.getLast());
          };
      return Optional.of(key).filter(parsed -> parsed.name().equals(name));
    } catch (IllegalArgumentException noKey) {
      return Optional.empty();
    }
  }

  /** Returns the key of a local file, if the database keeps such files. */
  static Optional<FileKey> of(HomeLayout home, Path file) {
    return parse(home.records().relativize(file).toString());
  }

  /** A file in {@code signing/}, such as a signing state, an outbox or a marker. */
  record SigningFile(String file) implements FileKey {
    private static final Pattern FILE =
        Pattern.compile(
            "[0-9a-f]{64}(-[0-9a-f]{64}[.]state|[.]outbox|[.]committee)"
                + "|attestation-n[0-9]{1,10}-g[0-9]{1,10}-[0-9a-f]{64}[.]slot"
                + "|journal[.](anchor|pending)|origin|retired|stopped|ticket");

    public SigningFile {
      checkArgument(FILE.matcher(file).matches());
    }

    @Override
    public String name() {
      return "signing/" + file;
    }

    @Override
    public Path path(HomeLayout home) {
      return home.signing().resolve(file);
    }
  }

  /** An upgrade certificate. */
  record Certificate(String file) implements FileKey {
    private static final Pattern FILE = Pattern.compile("[0-9a-f]{64}-[0-9a-f]{64}[.]certificate");

    public Certificate {
      checkArgument(FILE.matcher(file).matches());
    }

    @Override
    public String name() {
      return "signing/certificates/" + file;
    }

    @Override
    public Path path(HomeLayout home) {
      return home.certificates().resolve(file);
    }
  }

  /** The consensus log of the chain {@code kind} in the directory {@code pair}. */
  record ConsensusLog(String pair, String kind) implements FileKey {
    private static final Pattern CHAIN =
        Pattern.compile("[a-z]{1,20}-g[0-9]{1,10}-[0-9a-f]{8}/(alpha|delta)");

    public ConsensusLog {
      checkArgument(CHAIN.matcher(pair + "/" + kind).matches());
    }

    @Override
    public String name() {
      return "chains/" + pair + "/" + kind + "/" + SharedDisk.LOG;
    }

    @Override
    public Path path(HomeLayout home) {
      return home.records().resolve(name());
    }
  }
}
