package org.alphadelta.node.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The settings that one class declares, in the order of their declaration. */
final class SettingList {
  private final List<Setting<?>> settings = new ArrayList<>();

  /** Declares a setting. {@code standard} is its default in HOCON syntax. */
  <T> Setting<T> add(String key, String standard, ValueFormat<T> format, String meaning) {
    return add(new Setting<>(key, Optional.of(standard), meaning, format));
  }

  <T> Setting<T> add(Setting<T> setting) {
    settings.add(setting);
    return setting;
  }

  List<Setting<?>> all() {
    return settings;
  }
}
