# Builds from a clean clone:  docker build -f deploy/Dockerfile -t refund-fence .
# With --build-arg JAR=ledger/target/ledger-exec.jar it builds the ledger's image instead. BuildKit is not required.
FROM maven:3.10.2-eclipse-temurin-25@sha256:fdb6138e3d3600784c9e5f540d34d89c5c7c6074f80f611abd2c6025d9b81ef7 AS build
WORKDIR /source
COPY . .
RUN mvn --batch-mode --no-transfer-progress -Dquick --projects src,ledger,providers/fakes --also-make package

FROM eclipse-temurin:25.0.5.1_2-jre-noble@sha256:2ec98aa522c472deadfd2b7c5b39bca680e33ef522a53a72f10789bdf89a6bb5
ARG JAR=src/target/refunds-exec.jar
COPY --from=build /source/${JAR} /app.jar
# A numeric user, because the kubelet cannot verify that a named user is not root. The application writes only to /tmp.
USER 10001:10001
# Huge pages save about 5 % of the processor time. Without -Xlog, a host without them prints a warning into the JSON logs.
ENTRYPOINT ["java", "--enable-native-access=ALL-UNNAMED", "-XX:MaxRAMPercentage=60", "-XX:+UseTransparentHugePages", "-Xlog:pagesize=off", "-jar", "/app.jar"]
