package io.barnabas.net.broker.api.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.net.broker.api.Caller;
import io.barnabas.net.broker.connection.testing.FakeBroker;
import io.barnabas.net.broker.security.login.DelegationTokens;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.message.CreateDelegationTokenRequestData;
import org.apache.kafka.common.message.DescribeDelegationTokenRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TokenRequestsTest {

    @ParameterizedTest
    @CsvSource({
        "User:ANONYMOUS, key, DELEGATION_TOKEN_REQUEST_NOT_ALLOWED",
        "User:anna, '', DELEGATION_TOKEN_AUTH_DISABLED",
        "User:anna, key, NONE"
    })
    void tokensNeedALoginAndAKey(String principal, String key, Errors error, @TempDir Path directory) throws Exception {
        try (FakeBroker broker =
                        new FakeBroker(directory, FakeBroker.settings(Map.of("delegation.token.secret.key", key)));
                Caller caller = new Caller()) {

            caller.logIn(principal);
            for (int version = 1; version <= 3; version++) {
                var created = caller.call(
                        new CreateDelegationTokenHandler(broker), version, new CreateDelegationTokenRequestData());
                var described = caller.call(
                        new DescribeDelegationTokenHandler(broker),
                        version,
                        new DescribeDelegationTokenRequestData().setOwners(null));
                assertThat(List.of(created.errorCode(), described.errorCode())).containsOnly(error.code());
                assertThat(described.tokens()).hasSize(error == Errors.NONE ? version : 0);
                assertThat(broker.quorum().image().security().tokens()).hasSameSizeAs(described.tokens());
            }
            DelegationTokens otherKey = new DelegationTokens(
                    "other", () -> broker.quorum().image().security().tokens(), broker::nowMs);
            assertThat(otherKey.all()).allMatch(token -> otherKey.hmacOf(token).isEmpty());
        }
    }
}
