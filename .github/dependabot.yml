version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: weekly
    groups:
      build:
        patterns: ["*-maven-plugin", "org.apache.maven*"]
    ignore:
      # Later versions need JDK 21.
      - dependency-name: com.google.errorprone:*
        versions: ["[2.43,)"]
  - package-ecosystem: npm
    directory: /
    schedule:
      interval: monthly
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
