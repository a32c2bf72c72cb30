import java.io.IOException;
import org.apache.spark.sql.SparkSession;

/** Runs each argument DIRECTORY=QUERY in Spark, and stores the result as Parquet. System properties define the catalog. */
public final class Queries {
    private Queries() {}

    public static void main(String[] arguments) throws IOException {
        try (SparkSession spark = SparkSession.builder()
                .master("local[1]")
                .config("spark.ui.enabled", "false")
                .config("spark.driver.host", "127.0.0.1")
                .config("spark.driver.bindAddress", "127.0.0.1")
                .config("spark.sql.parquet.outputTimestampType", "TIMESTAMP_MICROS")
                .getOrCreate()) {
            for (String argument : arguments) {
                String[] parts = argument.split("=", 2);
                spark.sql(parts[1]).write().parquet(parts[0]);
            }
        }
    }
}
