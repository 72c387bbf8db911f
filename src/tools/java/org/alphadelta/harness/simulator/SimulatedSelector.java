package org.alphadelta.harness.simulator;

import java.nio.channels.CancelledKeyException;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.spi.AbstractSelectableChannel;
import java.nio.channels.spi.AbstractSelectionKey;
import java.nio.channels.spi.AbstractSelector;
import java.nio.channels.spi.SelectorProvider;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/**
 * A selector for {@link SimulatedChannel}s. Keys are selected in the order of their registration.
 */
final class SimulatedSelector extends AbstractSelector {
  private final Set<SelectionKey> keys = new LinkedHashSet<>();
  private final Set<SelectionKey> selected = new LinkedHashSet<>();

  /** The keys that may be ready. Asking all of them at each message is slow in a large network. */
  private final NavigableSet<Key> candidates =
      new TreeSet<>(Comparator.comparingLong(key -> key.number));

  private final WaitList changes = new WaitList();
  private long registrations;
  private boolean isWoken;

  SimulatedSelector() {
    super(SelectorProvider.provider());
  }

  @Override
  protected SelectionKey register(
      AbstractSelectableChannel channel, int interests, Object attachment) {
    Key key = new Key((SimulatedChannel) channel);
    key.interestOps(interests).attach(attachment);
    keys.add(key);
    candidates.add(key);
    return key;
  }

  @Override
  public int select() {
    return select(0);
  }

  @Override
  public int select(long millis) {
    return await(millis == 0 ? WaitList.FOREVER : TimeUnit.MILLISECONDS.toNanos(millis));
  }

  @Override
  public int selectNow() {
    return await(0);
  }

  private int await(long nanos) {
    changes.awaitUnlessInterrupted(nanos, () -> poll() || isWoken);
    isWoken = false;
    return selected.size();
  }

  private boolean poll() {
    for (Iterator<Key> all = candidates.iterator(); all.hasNext(); ) {
      Key key = all.next();
      if (!key.isValid()) {
        keys.remove(key);
        all.remove();
      } else if (key.readyOps() == 0) {
        all.remove();
      } else {
        selected.add(key);
      }
    }
    return !selected.isEmpty();
  }

  @Override
  public Selector wakeup() {
    isWoken = true;
    changes.wakeAll();
    return this;
  }

  @Override
  public Set<SelectionKey> keys() {
    return keys;
  }

  @Override
  public Set<SelectionKey> selectedKeys() {
    return selected;
  }

  @Override
  protected void implCloseSelector() {
    wakeup();
  }

  private final class Key extends AbstractSelectionKey {
    private final long number = registrations++;
    private final Runnable onChange = this::wakeSelector;
    private final SimulatedChannel channel;
    private int interests;

    Key(SimulatedChannel channel) {
      this.channel = channel;
    }

    private void wakeSelector() {
      candidates.add(this);
      changes.wakeAll();
    }

    @Override
    public SelectableChannel channel() {
      return channel;
    }

    @Override
    public Selector selector() {
      return SimulatedSelector.this;
    }

    @Override
    public int interestOps() {
      return interests;
    }

    @Override
    public SelectionKey interestOps(int wanted) {
      if (!isValid()) {
        throw new CancelledKeyException();
      }
      if (wanted != interests) {
        candidates.add(this);
      }
      interests = wanted;
      return this;
    }

    @Override
    public int readyOps() {
      Loopback.End end = channel.end();
      end.onChange = onChange;
      return interests & ((end.isReadable() ? OP_READ : 0) | (end.isWritable() ? OP_WRITE : 0));
    }
  }
}
