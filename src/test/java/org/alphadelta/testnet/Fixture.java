package org.alphadelta.testnet;

import java.io.IOException;
import java.lang.reflect.Array;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.node.api.json.GenesisApi.PairJson;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.NodeApi.ChainStatusJson;
import org.alphadelta.node.api.json.NodeApi.StatusJson;
import tools.jackson.databind.JsonNode;

/** Builds node responses that have only the components that a test needs. */
public final class Fixture {

  private Fixture() {}

  static JsonNode json(String singleQuoted) {
    return Json.parse("{\"value\":" + singleQuoted.replace('\'', '"') + "}").path("value");
  }

  public static Hash hash(String name) {
    return Sha256.plain(Bytes.utf8(name));
  }

  public static Address address(String name) {
    return new Address(NetworkId.TESTNET, KeyPair.ofSeed(hash(name).bytes()).publicKey());
  }

  /** Returns the time of each entry of a tree, with the hash of each regular file. */
  public static Map<Path, String> contents(Path root) throws IOException {
    Map<Path, String> found = new TreeMap<>();
    try (Stream<Path> entries = Files.walk(root)) {
      for (Path entry : entries.toList()) {
        Bytes content =
            Files.isRegularFile(entry) ? Bytes.of(Files.readAllBytes(entry)) : Bytes.EMPTY;
        found.put(entry, Files.getLastModifiedTime(entry) + " " + Sha256.plain(content));
      }
    }
    return found;
  }

  /** Creates a record from pairs of component name and value. Other components are 0 or null. */
  public static <T extends Record> T of(Class<T> type, Object... pairs) {
    RecordComponent[] parts = type.getRecordComponents();
    Class<?>[] types = Stream.of(parts).map(RecordComponent::getType).toArray(Class<?>[]::new);
    Object[] values = Stream.of(types).map(t -> Array.get(Array.newInstance(t, 1), 0)).toArray();
    List<String> names = Stream.of(parts).map(RecordComponent::getName).toList();
    for (int i = 0; i < pairs.length; i += 2) {
      values[names.indexOf(pairs[i].toString())] = pairs[i + 1];
    }
    try {
      return type.getConstructor(types).newInstance(values);
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException(e);
    }
  }

  /** Returns a status with both chains of one generation. */
  static StatusJson status(int generation, long alpha, long delta) {
    var chains =
        List.of(
            chain(generation, ChainKind.ALPHA, alpha), chain(generation, ChainKind.DELTA, delta));
    var pair = new GenesisPairId(NetworkId.TESTNET, generation, hash("alpha"), hash("delta"));
    return of(
        StatusJson.class,
        "network",
        NetworkId.TESTNET,
        "generation",
        generation,
        "pair",
        Optional.of(PairJson.of(pair)),
        "chains",
        chains);
  }

  private static ChainStatusJson chain(int generation, ChainKind kind, long height) {
    return of(
        ChainStatusJson.class,
        "network",
        NetworkId.TESTNET,
        "generation",
        generation,
        "chain",
        kind,
        "height",
        height,
        "genesisHash",
        hash(kind.label()));
  }
}
