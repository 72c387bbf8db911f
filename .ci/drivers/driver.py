"""Drives a generated Python client. GeneratedClient.java describes the lines that it reads and writes."""

import json
import re
import sys

import openapi_client as generated

client = generated.ApiClient(generated.Configuration(host=sys.argv[1], access_token=sys.argv[2], retries=False))
api = generated.DefaultApi(client)


def run(order):
    model = getattr(generated, order["model"]).from_json(order["json"]) if "model" in order else None
    if "operation" not in order:
        return model
    arguments = order["path"] + ([model] if model else []) + [query["value"] for query in order["query"]]
    try:
        return getattr(api, re.sub("[A-Z]", r"_\g<0>", order["operation"]).lower())(*arguments)
    except generated.ApiException as refusal:
        return refusal.data


for line in sys.stdin:
    try:
        answer = {"value": client.sanitize_for_serialization(run(json.loads(line)))}
    except Exception as failure:
        answer = {"error": repr(failure)}
    print(json.dumps(answer), flush=True)
