package org.alphadelta.node.config;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.crypto.Ed25519;
import org.alphadelta.core.text.UserText;
import org.alphadelta.protocol.genesis.Pins;
import org.alphadelta.protocol.ledger.BlockPin;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads and writes the pin file. It lists the governors, which are the validators that a joining
 * node trusts to vouch for a genesis: {@code {"network": "testnet", "generation": 0, "governors":
 * ["axtest1..."]}}. The generation counts how many times the network's genesis has been replaced.
 * The optional field {@code genesis} holds the genesis hash of each chain. With it, the optional
 * field {@code blocks} holds a {@link BlockPin} for each chain. The file is the node's root of
 * trust, so it is parsed strictly.
 */
public final class PinFile {
  private static final Set<String> FIELDS =
      Set.of("network", "generation", "governors", "genesis", "blocks");
  private static final Set<String> CHAINS =
      Set.of(ChainKind.ALPHA.label(), ChainKind.DELTA.label());
  private static final Set<String> BLOCK_FIELDS = Set.of("height", "hash", "history", "split");
  private static final int MAX_BYTES = 1 << 20;
  private static final JsonMapper JSON =
      JsonMapper.builder().enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION).build();

  private final Path file;
  private final List<ConfigProblem> problems = new ArrayList<>();

  private PinFile(Path file) {
    this.file = file;
  }

  /**
   * Reads a pin file, which lists the governors.
   *
   * @throws ConfigException with all errors in the file; an empty list of governors is an error
   */
  public static Pins read(Path file) throws ConfigException {
    PinFile reader = new PinFile(file);
    Optional<Pins> pins = reader.readJson().flatMap(reader::parsePins);
    if (pins.isEmpty() || !reader.problems.isEmpty()) {
      throw new ConfigException(reader.problems);
    }
    return pins.get();
  }

  /** Reads a pin file like {@link #read(Path)}, if one is named. */
  public static Optional<Pins> read(Optional<Path> file) throws ConfigException {
    return file.isPresent() ? Optional.of(read(file.get())) : Optional.empty();
  }

  /**
   * Returns the JSON text of a pin file. The file names a network, a generation and the governors.
   */
  public static String format(Pins pins) {
    ObjectNode root = JSON.createObjectNode();
    root.put("network", pins.network().label());
    root.put("generation", pins.generation());
    ArrayNode governors = root.putArray("governors");
    pins.governors().forEach(g -> governors.add(new Address(pins.network(), g).toString()));
    for (ChainKind kind : ChainKind.values()) {
      pins.genesis()
          .ifPresent(
              id -> root.withObjectProperty("genesis").put(kind.label(), id.hash(kind).hex()));
      BlockPin pin = pins.blocks().get(kind);
      if (pin != null) {
        ObjectNode block = root.withObjectProperty("blocks").putObject(kind.label());
        block.put("height", pin.height());
        block.put("hash", pin.hash().hex());
        block.put("history", pin.history().hex());
        pin.split().ifPresent(split -> block.put("split", split.hex()));
      }
    }
    return root.toPrettyString() + "\n";
  }

  private Optional<JsonNode> readJson() {
    try {
      JsonNode root = JSON.readTree(UserText.read(file, MAX_BYTES));
      if (root.isObject()) {
        return Optional.of(root);
      }
      addProblem("file", root.isMissingNode() ? "nothing" : "no JSON object", "a JSON object");
    } catch (JacksonException e) {
      addProblem(
          "line " + (e.getLocation() == null ? 1 : e.getLocation().getLineNr()),
          "malformed JSON (" + e.getOriginalMessage() + ")",
          "a JSON object");
    } catch (UserText.TooLarge e) {
      addProblem("file", "more than " + MAX_BYTES + " bytes", "a pin file");
    } catch (IOException e) {
      addProblem("pin file", "no readable file", "network, generation and governors as JSON");
    }
    return Optional.empty();
  }

  private Optional<Pins> parsePins(JsonNode root) {
    addUnknownFieldProblems("", root, FIELDS);
    Optional<NetworkId> network = NetworkId.ofLabel(root.path("network").asString(""));
    if (network.isEmpty()) {
      addProblem("network", describeField(root, "network"), NetworkId.labels());
    }
    JsonNode generation = root.path("generation");
    if (!generation.isIntegralNumber()
        || !generation.canConvertToInt()
        || generation.intValue() < 0) {
      addProblem("generation", describeField(root, "generation"), "a whole number of 0 or more");
    }
    SortedSet<PublicKey> governors = parseGovernors(root, network);
    Map<ChainKind, BlockPin> blocks =
        root.has("blocks") ? parseBlockPins(root.path("blocks")) : Map.of();
    Optional<GenesisPairId> genesis =
        network.flatMap(id -> parseGenesis(root, id, generation.intValue(0)));
    if (!problems.isEmpty() || network.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(new Pins(network.get(), generation.intValue(), governors, genesis, blocks));
  }

  /** Pinned blocks need the genesis, or old founders' keys could attest another one. */
  private Optional<GenesisPairId> parseGenesis(JsonNode root, NetworkId network, int generation) {
    JsonNode json = root.path("genesis");
    if (!json.isObject()) {
      if (root.has("genesis") || root.has("blocks")) {
        addProblem(
            "genesis",
            describeField(root, "genesis"),
            "both genesis hashes as 'adn genesis pin' writes them");
      }
      return Optional.empty();
    }
    addUnknownFieldProblems("genesis.", json, CHAINS);
    Optional<Hash> alpha = parseHash("genesis.", json, ChainKind.ALPHA.label());
    Optional<Hash> delta = parseHash("genesis.", json, ChainKind.DELTA.label());
    return alpha.flatMap(a -> delta.map(d -> new GenesisPairId(network, generation, a, d)));
  }

  private void addUnknownFieldProblems(String prefix, JsonNode object, Set<String> known) {
    object
        .propertyNames()
        .forEach(
            name -> {
              if (!known.contains(name)) {
                addProblem(
                    prefix + name,
                    "an unknown field",
                    "a known field such as "
                        + NearestKey.of(name, new TreeSet<>(known)).orElseThrow());
              }
            });
  }

  /** Reads a block for both chains. Without its own pin, old keys could still forge Delta. */
  private Map<ChainKind, BlockPin> parseBlockPins(JsonNode json) {
    addUnknownFieldProblems("blocks.", json, CHAINS);
    Map<ChainKind, BlockPin> blocks = new EnumMap<>(ChainKind.class);
    for (ChainKind kind : ChainKind.values()) {
      String name = "blocks." + kind.label();
      if (json.path(kind.label()).isObject()) {
        parseBlockPin(name + ".", json.path(kind.label())).ifPresent(pin -> blocks.put(kind, pin));
      } else {
        addProblem(
            name, describeField(json, kind.label()), "a block as 'adn genesis pin' writes it");
      }
    }
    return blocks;
  }

  private Optional<BlockPin> parseBlockPin(String prefix, JsonNode json) {
    addUnknownFieldProblems(prefix, json, BLOCK_FIELDS);
    JsonNode height = json.path("height");
    if (!height.isIntegralNumber() || !height.canConvertToLong() || height.longValue() < 0) {
      addProblem(prefix + "height", describeField(json, "height"), "a whole number of 0 or more");
    }
    Optional<Hash> hash = parseHash(prefix, json, "hash");
    Optional<Hash> history = parseHash(prefix, json, "history");
    Optional<Hash> split = json.has("split") ? parseHash(prefix, json, "split") : Optional.empty();
    return problems.isEmpty()
        ? Optional.of(
            new BlockPin(height.longValue(), hash.orElseThrow(), history.orElseThrow(), split))
        : Optional.empty();
  }

  private Optional<Hash> parseHash(String prefix, JsonNode json, String field) {
    try {
      return Optional.of(Hash.ofHex(json.path(field).asString("")));
    } catch (IllegalArgumentException e) {
      addProblem(prefix + field, describeField(json, field), "a hash of 64 hexadecimal digits");
      return Optional.empty();
    }
  }

  private SortedSet<PublicKey> parseGovernors(JsonNode root, Optional<NetworkId> network) {
    SortedSet<PublicKey> keys = new TreeSet<>();
    JsonNode list = root.path("governors");
    if (!list.isArray() || list.isEmpty()) {
      addProblem(
          "governors",
          list.isArray() ? "an empty list" : describeField(root, "governors"),
          "a list with at least one governor's address");
      return keys;
    }
    for (int i = 0; i < list.size() && network.isPresent(); i++) {
      String name = "governors[" + i + "]";
      try {
        PublicKey key = Address.parse(network.get(), list.get(i).asString("")).key();
        if (!Ed25519.isValid(key)) {
          addProblem(name, "an address that is not a valid Ed25519 key", "a governor's address");
        } else if (!keys.add(key)) {
          addProblem(name, "the address of an earlier entry", "each governor once");
        }
      } catch (IllegalArgumentException e) {
        addProblem(name, "'" + list.get(i).asString("") + "'", "a " + network.get() + " address");
      }
    }
    return keys;
  }

  private static String describeField(JsonNode root, String field) {
    return root.has(field) ? root.get(field).toString() : "nothing";
  }

  private void addProblem(String key, String found, String expected) {
    problems.add(new ConfigProblem(key, found, expected, file.toString()));
  }
}
