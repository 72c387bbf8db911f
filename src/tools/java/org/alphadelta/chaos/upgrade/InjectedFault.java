package org.alphadelta.chaos.upgrade;

import java.util.Set;
import org.alphadelta.core.Labeled;

/** The faults that can be injected at a {@link FaultPoint}. */
public enum InjectedFault implements Labeled {
  KILLED_BEFORE,
  KILLED_AFTER,
  DISK_FULL,
  PERMISSION_DENIED,
  SYNC_FAILED,
  PARAMETERS_GONE,
  PARAMETERS_DAMAGED;

  private static final Set<String> SYNCS = Set.of("sync", "syncDirectory");
  private static final Set<String> GROWING = Set.of("create", "write", "append", "mkdirs");
  private static final Set<String> NAMING = Set.of("create", "mkdirs", "rename", "delete");

  boolean isPossibleAt(FaultPoint point) {
    return switch (this) {
      case KILLED_BEFORE, KILLED_AFTER -> true;
      case DISK_FULL -> GROWING.contains(point.operation());
      case PERMISSION_DENIED -> NAMING.contains(point.operation());
      case SYNC_FAILED -> SYNCS.contains(point.operation());
      case PARAMETERS_GONE, PARAMETERS_DAMAGED -> point.isEvent();
    };
  }

  boolean losesParameters() {
    return this == PARAMETERS_GONE || this == PARAMETERS_DAMAGED;
  }

  /** Returns the operating system's error message for this fault. */
  String reason() {
    return switch (this) {
      case DISK_FULL -> "No space left on device";
      case PERMISSION_DENIED -> "permission denied";
      case SYNC_FAILED -> "Input/output error";
      case KILLED_BEFORE, KILLED_AFTER, PARAMETERS_GONE, PARAMETERS_DAMAGED ->
          throw new IllegalStateException(label() + " does not fail a disk operation");
    };
  }
}
