package io.barnabas.net.broker.objectstore;

import io.barnabas.log.store.ObjectStore;
import io.barnabas.net.common.text.Causes;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.regions.providers.AwsProfileRegionProvider;
import software.amazon.awssdk.retries.api.BackoffStrategy;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;

/** The factory of S3 clients, with settings that suit AWS and the servers that imitate it. */
final class S3Clients {
    private S3Clients() {}

    /** @param environment looks up a variable; null when it is not set */
    static S3Client create(
            S3Bucket bucket, Function<String, @Nullable String> environment, AwsCredentialsProvider credentials) {
        BackoffStrategy backoff = BackoffStrategy.exponentialDelay(Duration.ofMillis(200), Duration.ofSeconds(2));
        S3ClientBuilder builder = S3Client.builder()
                // Unlike the JDK's HttpURLConnection, this client can abort a request whose server has stopped reading.
                .httpClientBuilder(new AwsHttpService()
                        .createHttpClientBuilder()
                        .maxConnections(ObjectStore.MAX_REQUESTS)
                        .connectionTimeout(HttpStore.CONNECT_TIMEOUT)
                        .socketTimeout(HttpStore.READ_TIMEOUT))
                .credentialsProvider(credentials)
                .region(region(bucket, environment))
                // Many servers know neither the newer checksums nor aws-chunked bodies.
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .serviceConfiguration(s3 -> s3.chunkedEncodingEnabled(false).expectContinueEnabled(false))
                .overrideConfiguration(
                        client -> client.retryStrategy(AwsRetryStrategy.standardRetryStrategy().toBuilder()
                                .maxAttempts(HttpStore.ATTEMPTS)
                                // A response that is cut off fails in the XML parser, which hides the cause.
                                .retryOnException(failure -> Causes.root(failure) instanceof IOException)
                                .backoffStrategy(backoff)
                                .throttlingBackoffStrategy(backoff)
                                .build()));
        Optional<URI> endpoint = Optional.ofNullable(bucket.endpoint())
                .or(() -> first(environment, "AWS_ENDPOINT_URL_S3", "AWS_ENDPOINT_URL")
                        .filter(_ -> !Boolean.parseBoolean(environment.apply("AWS_IGNORE_CONFIGURED_ENDPOINT_URLS")))
                        .map(StorageUrl::endpoint));
        return endpoint.isPresent()
                ? builder.endpointOverride(endpoint.get()).forcePathStyle(true).build()
                : builder.crossRegionAccessEnabled(true).build();
    }

    /** Unlike the SDK's chain, this does not ask the instance's metadata service, which takes seconds outside AWS. */
    private static Region region(S3Bucket bucket, Function<String, @Nullable String> environment) {
        return Optional.ofNullable(bucket.region())
                .or(() -> first(environment, "AWS_REGION", "AWS_DEFAULT_REGION"))
                .map(Region::of)
                .orElseGet(S3Clients::regionOfProfile);
    }

    private static Region regionOfProfile() {
        try {
            return new AwsProfileRegionProvider().getRegion();
        } catch (SdkClientException e) {
            return Region.US_EAST_1;
        }
    }

    private static Optional<String> first(Function<String, @Nullable String> environment, String... names) {
        return Stream.of(names)
                .flatMap(name -> Stream.ofNullable(environment.apply(name)))
                .map(String::strip)
                .filter(value -> !value.isEmpty())
                .findFirst();
    }
}
