package io.barnabas.net.broker.objectstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StorageUrlTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            s3://bucket                                   | s3://bucket
            ' S3://bucket//a/./b/ '                       | s3://bucket/a/b
            s3a://bucket/?                                | s3://bucket
            s3://bucket/my backup/100%                    | s3://bucket/my%20backup/100%25
            s3://bucket/gr%C3%BC%c3%9Fe+a@b%3F            | s3://bucket/grüße+a@b%3F
            s3://bucket?Region=auto&endpoint=HTTP://Minio:9000/ | s3://bucket?endpoint=http://minio:9000&region=auto
            s3://bucket/a?endpoint=https%3A%2F%2Fhost%3A443 | s3://bucket/a?endpoint=https://host
            s3://bucket?endpoint=http://[::1]:9000/s3     | s3://bucket?endpoint=http://[::1]:9000/s3
            /mnt/backup/                                  | file:///mnt/backup
            /mnt/a%20b $1                                 | file:///mnt/a%2520b%20$1
            FILE:///mnt/a%20b                             | file:///mnt/a%20b
            file:/mnt/%24                                 | file:///mnt/$
            file://localhost/mnt                          | file:///mnt
            file:///                                      | file:///
            """)
    void spellingsHaveOneCanonicalForm(String text, String canonical) {
        StorageUrl url = StorageUrl.parse(text);

        assertThat(url).hasToString(canonical);
        assertThat(StorageUrl.parse("\uFEFF" + canonical + "\r\n"))
                .isEqualTo(url)
                .hasSameHashCodeAs(url);
        assertThat(url).isNotEqualTo(StorageUrl.parse("s3://bucket?region=other"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                                       | must be absolute
            backup/here                              | must be absolute
            file://mnt/backup                        | three slashes
            /mnt/../etc                              | ..
            file:///a%00b                            | control character
            s3://bucket/%FF                          | not UTF-8
            s3:///prefix                             | no bucket
            s3:/bucket                               | two slashes
            s3://my bucket                           | bucket name
            s3://minio:9000/bucket                   | endpoint=http://HOST:PORT
            s3://bucket?endpoint=minio:9000          | http://HOST
            s3://bucket?endpoint=http://a:70000      | port
            s3://bucket?endpoint=http://a?region=b   | & separates
            s3://bucket?region=                      | region must be
            s3://bucket?region=a&region=b            | twice
            s3://bucket?zone=a                       | not zone
            s3://AKIA:hush@bucket                    | credentials
            s3://AKIA:hu/sh?hush@bucket              | credentials
            s3://bucket?secret_key=hush              | credentials
            s3://bucket?endpoint=http://me:hush@host | credentials
            https://me:hush@host/bucket              | endpoint=https://HOST
            gs://bucket                              | storage.googleapis.com
            GCS://bucket/prefix                      | cannot be a cluster's storage.url
            hdfs://bucket                            | not hdfs://
            """)
    void aRefusalNamesTheCauseAndNoSecret(String text, String cause) {
        assertThatThrownBy(() -> StorageUrl.parse(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(cause)
                .hasMessageNotContaining("hush");
    }

    @Test
    void openingNeedsNoClassOfTheSdk() throws Exception {
        ClassLoader ours = StorageUrl.class.getClassLoader();
        List<String> asked = new ArrayList<>();
        ClassLoader watching = new ClassLoader(ours) {
            @Override
            protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
                asked.add(name);
                if (!name.startsWith(StorageUrl.class.getPackageName())) {
                    return super.loadClass(name, resolve);
                }
                Class<?> loaded = findLoadedClass(name);
                try (InputStream file = ours.getResourceAsStream(name.replace('.', '/') + ".class")) {
                    byte[] bytes = file.readAllBytes();
                    return loaded != null ? loaded : defineClass(name, bytes, 0, bytes.length);
                } catch (IOException e) {
                    throw new ClassNotFoundException(name, e);
                }
            }
        };
        Class<?> type = watching.loadClass(StorageUrl.class.getName());

        type.getMethod("open").invoke(type.getMethod("parse", String.class).invoke(null, "s3://bucket/prefix"));

        assertThat(asked).contains(GuardedStore.class.getName()).noneMatch(name -> name.startsWith("software.amazon"));
    }
}
