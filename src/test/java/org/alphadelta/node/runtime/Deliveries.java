package org.alphadelta.node.runtime;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Delivery orders for testing reordered, duplicated and lost messages. */
public final class Deliveries {
  /** The JUnit method source for delivery orders of three messages, given as list indexes. */
  public static final String OF_THREE = "org.alphadelta.node.runtime.Deliveries#ofThree";

  private Deliveries() {}

  /** Returns every order with each message duplicated, and every order with one message lost. */
  public static Stream<List<Integer>> ofThree() {
    return orders(List.of(0, 1, 2)).stream()
        .flatMap(
            order ->
                Stream.of(
                    order.stream().flatMap(one -> Stream.of(one, one)).toList(),
                    order.subList(0, 2)));
  }

  public static <T> List<List<T>> orders(List<T> all) {
    if (all.isEmpty()) {
      return List.of(List.of());
    }
    List<List<T>> orders = new ArrayList<>();
    for (T first : all) {
      List<T> others = all.stream().filter(other -> !other.equals(first)).toList();
      for (List<T> rest : orders(others)) {
        orders.add(Stream.concat(Stream.of(first), rest.stream()).toList());
      }
    }
    return orders;
  }
}
