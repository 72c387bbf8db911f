package org.alphadelta.operator.wallet;

import static com.google.common.base.Strings.lenientFormat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.crypto.KeyFileException;
import org.alphadelta.node.api.json.AccessApi;
import org.alphadelta.node.api.json.ChainApi.KeyJson;
import org.alphadelta.node.api.json.ChainApi.MemberJson;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.NodeApi.StatusJson;
import org.alphadelta.node.api.json.ValidatorApi;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.node.config.NodeConfig;
import org.alphadelta.operator.access.AdminAccess;
import org.alphadelta.operator.access.CommandContext;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.operator.client.NodeHttpClient;
import org.alphadelta.operator.client.NodeLink;
import org.alphadelta.operator.client.ProvenChains;
import org.alphadelta.protocol.ledger.transaction.Payload;

/** Finds the key from which a validator pays, and its other keys, which may have paid before. */
public final class ValidatorPayers {
  private ValidatorPayers() {}

  /**
   * Asks the node and its home for the keys. The returned function completes the payer once the
   * chains are known, and fails with exit code 3 if the node has no validator key.
   *
   * @param from the address or public key of an earlier key, as typed; empty for the present key
   */
  public static Function<ProvenChains, Payer> loadKeysForPayerFactory(
      NodeLink admin,
      Path home,
      Optional<String> from,
      Payload.TransferPublic payload,
      CommandContext context)
      throws IOException, ConfigException, KeyFileException {
    StatusJson status = admin.client().get("/v1/admin/status", StatusJson.class);
    Optional<PublicKey> named =
        from.map(text -> parseKey(text, status.network()))
            .or(() -> status.validator().map(KeyJson::key));
    // An idempotent payment must also search the deleted keys, which only the home lists.
    if (AdminAccess.hasOnlyTokenAccess(home, context.shell()) && !payload.idempotent()) {
      List<PublicKey> held =
          named.isPresent()
              ? List.of()
              : Json.mapList(
                  admin
                      .client()
                      .get("/v1/admin/validators/keys", ValidatorApi.OwnKeysJson.class)
                      .keys(),
                  ValidatorApi.OwnKeyJson::key);
      return createPayerFactory(
          admin,
          named,
          held,
          admin.client().get("/v1/admin/home", AccessApi.HomeFactsJson.class).remoteSigner(),
          /* namesKey= */ true);
    }
    NodeConfig config = HomeFiles.loadConfig(HomeFiles.requireHome(home), context);
    List<PublicKey> own =
        named.isEmpty() || payload.idempotent() ? HomeFiles.readPublicKeys(config) : List.of();
    // With a remote signer, an attempt of an earlier key may wait unseen on another machine.
    boolean namesKey = from.isPresent() || !payload.idempotent() || !config.hasSigner();
    return createPayerFactory(admin, named, own, config.hasRemoteSigner(), namesKey);
  }

  private static Function<ProvenChains, Payer> createPayerFactory(
      NodeLink admin,
      Optional<PublicKey> named,
      List<PublicKey> own,
      boolean needsApproval,
      boolean namesKey) {
    return chains -> {
      PublicKey sender = named.orElseGet(() -> findCurrentKey(own, chains.node()));
      return new Payer.Validator(
          admin,
          sender,
          Stream.concat(Stream.of(sender), own.stream()).distinct().toList(),
          needsApproval,
          namesKey);
    };
  }

  private static PublicKey parseKey(String text, NetworkId network) {
    try {
      return text.matches("[0-9a-fA-F]{64}")
          ? PublicKey.ofHex(text)
          : Address.parse(network, text).key();
    } catch (IllegalArgumentException malformed) {
      throw OperatorError.usage(
          lenientFormat(
              "--from: '%s' is neither a %s address nor a public key. See 'adn keys list'.",
              text, network));
    }
  }

  private static PublicKey findCurrentKey(List<PublicKey> own, NodeHttpClient client) {
    if (own.isEmpty()) {
      throw OperatorError.no("This node has no validator key. Pay with --key FILE.");
    }
    record Members(List<MemberJson> members) {}
    return client.get("/network/alpha/committee/latest", Members.class).members().stream()
        .map(MemberJson::key)
        .filter(own::contains)
        .findFirst()
        .orElse(own.getLast());
  }
}
