package org.alphadelta.operator.founding;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.base.Joiner;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.DisplayName;
import org.alphadelta.core.chain.Member;
import org.alphadelta.core.crypto.Ed25519;
import org.alphadelta.core.crypto.KeyFileException;
import org.alphadelta.node.api.json.ChainApi.ChainIdJson;
import org.alphadelta.node.api.json.ValidatorApi.ApplicationJson;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.node.config.NodeConfig;
import org.alphadelta.operator.access.CommandContext;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.protocol.genesis.StopReport;
import org.alphadelta.protocol.governance.Application;
import org.alphadelta.signer.store.SignerHome;

/**
 * The founders of a network, each with the key that a signed application has proven. Whoever has
 * passed the applications on is not trusted.
 */
public final class Founders {
  private final FoundingFile founding;
  private final Map<DisplayName, PublicKey> keys;

  private Founders(FoundingFile founding, Map<DisplayName, PublicKey> keys) {
    this.founding = founding;
    this.keys = keys;
  }

  /**
   * Verifies the applications. Fails with exit code 3 unless every founder has exactly one, with a
   * key of their own, and nobody else has any.
   *
   * @param reports the stop reports of a relaunch, where each application is signed for one of them
   */
  public static Founders verifyApplications(
      FoundingFile founding, List<Path> applications, Collection<StopReport> reports)
      throws IOException {
    Path file = founding.path();
    List<ChainId> ids =
        founding.relaunch().isPresent()
            ? reports.stream().map(founding::placeholderChainIdForSigning).toList()
            : List.of(founding.placeholderChainIdForSigning());
    Map<DisplayName, PublicKey> keys = new LinkedHashMap<>();
    for (Path path : applications) {
      Application application = verifyApplication(founding, path, ids);
      DisplayName name =
          application
              .name()
              .filter(founding.founderNames()::contains)
              .orElseThrow(
                  () ->
                      OperatorError.no(
                          path + " is from nobody that " + file + " names. Leave it out."));
      if (keys.containsKey(name)) {
        throw OperatorError.no(
            lenientFormat(
                "%s is a second application of %s. Ask %s which one to use.", path, name, name));
      }
      if (keys.containsValue(application.key())) {
        throw OperatorError.no(
            path + " has the key of another application. Each founder needs a separate key.");
      }
      keys.put(name, application.key());
    }
    List<DisplayName> missing =
        founding.founderNames().stream().filter(name -> !keys.containsKey(name)).toList();
    if (!missing.isEmpty()) {
      throw OperatorError.no(
          lenientFormat(
              "There is no application of %s. Give one for every name in %s.",
              Joiner.on(", ").join(missing), file));
    }
    return new Founders(founding, keys);
  }

  private static Application verifyApplication(FoundingFile founding, Path path, List<ChainId> ids)
      throws IOException {
    ApplicationJson json = ApplicationFile.read(path);
    ChainId signedFor =
        ids.stream()
            .filter(id -> json.chain().equals(ChainIdJson.of(id)))
            .findFirst()
            .orElseThrow(
                () ->
                    OperatorError.no(
                        lenientFormat(
                            "%s was not signed for the values in %s. Agree on one founding file and one version of adn, and have its sender apply again.%s",
                            path,
                            founding.path(),
                            founding.relaunch().isPresent()
                                ? " But first check that its sender's report is among --stopped."
                                : "")));
    Application application = json.application();
    if (!application.verify(signedFor, Ed25519.verifier())) {
      throw OperatorError.no(path + " has an invalid signature. Ask its founder for the original.");
    }
    return application;
  }

  /**
   * Returns the founder whose key is in a home or a signer's directory, or fails with exit code 3.
   * Anybody can apply under any name. Only its bearer can tell that the key is another one. An
   * observer may check a relaunch, and has no key.
   */
  public Optional<Member> findOwnMember(Committee founders, Path home, CommandContext context)
      throws ConfigException, KeyFileException {
    SignerHome signer = SignerHome.of(home);
    if (founding.relaunch().isPresent()
        && !signer.exists()
        && HomeFiles.loadConfig(HomeFiles.requireHome(home), context).role()
            == NodeConfig.NodeRole.OBSERVER) {
      return Optional.empty();
    }
    ValidatorId id =
        signer.exists()
            ? signer.readSettings().identity()
            : HomeFiles.readValidatorId(HomeFiles.loadConfig(HomeFiles.requireHome(home), context));
    return founders.members().stream()
        .filter(member -> member.id().equals(id))
        .findFirst()
        .map(Optional::of)
        .orElseThrow(
            () ->
                OperatorError.no(
                    "No application has the key of "
                        + home
                        + ". If you applied with that key, somebody has replaced your application: warn the other founders."));
  }

  /** Returns the founding file for which all have applied. */
  public FoundingFile file() {
    return founding;
  }

  /** Returns the key of a founder that the founding file names. */
  public PublicKey keyOf(DisplayName name) {
    return Objects.requireNonNull(keys.get(name));
  }
}
