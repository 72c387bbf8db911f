#!/bin/bash
# org.openapitools:openapi-generator-cli 7.27.0, generator "rust". Needs cargo, and Debian's librust-serde-json-dev and
# librust-serde-derive-dev.
#
# A oneOf with a discriminator becomes an internally tagged enum, and each variant's struct keeps the discriminator as a
# field. serde consumes the tag first. If the variant requires the property, as in OpenAPI's own examples, the client
# compiles but cannot read a valid value. adn therefore requires the property only beside the oneOf.
#
# Output seen:
#   required: Err(Error("missing field `type`", line: 0, column: 0))
#   optional: Ok(Dog(Dog { type: None }))
set -euo pipefail
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
mvn -q -B org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy -Dartifact=org.openapitools:openapi-generator-cli:7.27.0 \
  -DoutputDirectory=. >setup.log 2>&1 || { cat setup.log; exit 1; }
cat >pets.yaml <<'YAML'
openapi: 3.1.0
info: {title: pets, version: "1"}
paths: {}
components:
  schemas:
    Pet:
      oneOf: [{$ref: "#/components/schemas/Cat"}, {$ref: "#/components/schemas/Dog"}]
      discriminator: {propertyName: type, mapping: {cat: "#/components/schemas/Cat", dog: "#/components/schemas/Dog"}}
    Cat: {type: object, properties: {type: {type: string, enum: [cat]}}, required: [type]}
    Dog: {type: object, properties: {type: {type: string, enum: [dog]}}}
YAML
java -jar openapi-generator-cli-7.27.0.jar generate -i pets.yaml -g rust -o . >setup.log 2>&1 || { cat setup.log; exit 1; }
# Only the models are needed.
rm src/lib.rs
sed -i '/^serde_repr/,$d' Cargo.toml
cat >src/main.rs <<'RUST'
#![allow(warnings)]
mod models;

fn main() {
    println!("required: {:?}", serde_json::from_str::<models::Pet>(r#"{"type":"cat"}"#));
    println!("optional: {:?}", serde_json::from_str::<models::Pet>(r#"{"type":"dog"}"#));
}
RUST
cargo run -q --config 'source.crates-io.replace-with="debian"' --config 'source.debian.directory="/usr/share/cargo/registry"' | tee output
grep -q '^required: Err.*missing field' output && grep -q '^optional: Ok' output
