package io.paddock.server.client;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.util.UncheckedBooleanSupplier;
import io.paddock.budget.MemoryBudget;

/** Sizes the buffers for reads as Netty does, but keeps them short while memory is scarce. Thread-safe. */
final class ReceiveBuffers extends AdaptiveRecvByteBufAllocator {
    private static final int SCARCE_BYTES = 8 << 10;
    /** Netty's default for sockets. */
    private static final int READS_AT_ONCE = 16;

    private final MemoryBudget budget;

    ReceiveBuffers(MemoryBudget budget) {
        this.budget = budget;
        maxMessagesPerRead(READS_AT_ONCE);
    }

    @Override
    @SuppressWarnings("deprecation") // Netty declares this type
    public Handle newHandle() {
        return new Limited((ExtendedHandle) super.newHandle());
    }

    private final class Limited extends DelegatingHandle implements ExtendedHandle {
        private final ExtendedHandle adaptive;

        private Limited(ExtendedHandle adaptive) {
            super(adaptive);
            this.adaptive = adaptive;
        }

        @Override
        public ByteBuf allocate(ByteBufAllocator allocator) {
            return allocator.ioBuffer(budget.isCrowded() ? Math.min(guess(), SCARCE_BYTES) : guess());
        }

        @Override
        public boolean continueReading(UncheckedBooleanSupplier mayHaveMore) {
            return adaptive.continueReading(mayHaveMore);
        }
    }
}
