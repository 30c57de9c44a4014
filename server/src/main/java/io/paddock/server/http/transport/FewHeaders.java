package io.paddock.server.http.transport;

import io.netty.handler.codec.DefaultHeaders.NameValidator;
import io.netty.handler.codec.http.DefaultHttpHeadersFactory;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpHeadersFactory;
import io.netty.handler.codec.http.TooLongHttpHeaderException;

/**
 * Limits the number of a request's headers. Netty limits only their bytes, and a short header takes thirty times as many in
 * the heap, for as long as its request arrives or waits.
 */
record FewHeaders(DefaultHttpHeadersFactory unlimited) implements HttpHeadersFactory {

    static final int MAX = 100;

    @Override
    public HttpHeaders newHeaders() {
        return unlimited.withNameValidator(new Counter()).newHeaders();
    }

    @Override
    public HttpHeaders newEmptyHeaders() {
        return unlimited.newEmptyHeaders();
    }

    private final class Counter implements NameValidator<CharSequence> {
        private int count;

        @Override
        public void validateName(CharSequence name) {
            unlimited.getNameValidator().validateName(name);
            count++;
            // The aggregator adds Content-Length to a request that has passed the decoder.
            if (count > MAX && !HttpHeaderNames.CONTENT_LENGTH.contentEquals(name)) {
                throw new TooLongHttpHeaderException("more than " + MAX + " headers");
            }
        }
    }
}
