"""The catalog's responses, compared with Iceberg's OpenAPI document or else with PyIceberg's models, and its access control."""
import functools
import json
import os
import re
from pathlib import Path
from urllib.parse import urlsplit

import jsonschema
import requests
import yaml
from pyiceberg.catalog import rest
from pyiceberg.catalog.rest.response import ErrorResponse
from pyiceberg.exceptions import ForbiddenError, UnauthorizedError

from cluster import CATALOG, LOGIN, TIMEOUT, barnabas, catalog, create, expect_numbers, names, numbers, same

MODELS = {
    "/v1/config": rest.ConfigResponse,
    "/v1/{prefix}/namespaces": rest.ListNamespaceResponse,
    "/v1/{prefix}/namespaces/{namespace}": rest.NamespaceResponse,
    "/v1/{prefix}/namespaces/{namespace}/tables": rest.ListTablesResponse,
    "/v1/{prefix}/namespaces/{namespace}/tables/{table}": rest.TableResponse,
}


@functools.cache
def document():
    path = os.environ.get("ICEBERG_OPENAPI")
    return path and yaml.load(Path(path).read_text(), yaml.CSafeLoader)


def schema_of(route, method, status):
    responses = {str(code): response for code, response in document()["paths"].get(route, {}).get(method, {}).get("responses", {}).items()}
    # The document has 406 only for some of the routes that a read-only catalog refuses.
    if not responses or status == 406:
        return {"$ref": "#/components/schemas/IcebergErrorResponse"}
    assert str(status) in responses, f"the document has no status {status} for {method} {route}"
    response = responses[str(status)]
    if "$ref" in response:
        response = document()["components"]["responses"][response["$ref"].split("/")[-1]]
    return response["content"]["application/json"]["schema"]


@functools.cache
def check(method, path, status, body):
    route = next((route for route in MODELS if re.fullmatch(re.sub(r"{\w+}", "[^/]+", route.replace("/{prefix}", "")), path)), None)
    if status == 200:
        MODELS[route].model_validate_json(body)
    else:
        same(ErrorResponse.model_validate_json(body).error.code, status, f"the code in the error of {path}")
    if document():
        schema = schema_of(route, method.lower(), status) | {"components": document()["components"]}
        jsonschema.Draft202012Validator(schema).validate(json.loads(body))


def check_all_responses():
    """Includes those that PyIceberg gets."""
    send = requests.Session.send

    def checked(session, request, **options):
        response = send(session, request, **options)
        if request.url.startswith(CATALOG) and request.method != "HEAD":
            same(response.headers["Content-Type"].split(";")[0], "application/json", f"the content type of {request.url}")
            check(request.method, urlsplit(request.url).path.removeprefix("/iceberg"), response.status_code, response.text)
        return response

    requests.Session.send = checked


def refused(method, path, status, kind, login=LOGIN):
    response = requests.request(method, f"{CATALOG}/v1/{path}", auth=login, json={} if method == "POST" else None, timeout=TIMEOUT)
    same((response.status_code, response.json().get("error", {}).get("type")), (status, kind), f"{method} {path}")


def routes():
    same(catalog().list_namespaces(), [("topics",)], "the namespaces")
    same(catalog().list_namespaces("topics"), [], "the namespaces in topics")
    same(catalog().load_namespace_properties("topics"), {}, "the properties of topics")
    table = names()[0]
    same([catalog().table_exists(("topics", name)) for name in (table, "absent")], [True, False], "table_exists")
    same([catalog().namespace_exists(name) for name in ("topics", "absent")], [True, False], "namespace_exists")
    for path in "namespaces?parent=absent", "namespaces/absent", "namespaces/absent/tables":
        refused("GET", path, 404, "NoSuchNamespaceException")
    for name in "absent", f"{table}@99", f"{table}@", "not%20a%20topic":
        refused("GET", f"namespaces/topics/tables/{name}", 404, "NoSuchTableException")
    refused("GET", "namespaces/topics/views", 404, "NotFoundException")
    for method, path in ("POST", ""), ("POST", f"/topics/tables/{table}"), ("DELETE", f"/topics/tables/{table}"):
        refused(method, "namespaces" + path, 406, "UnsupportedOperationException")


def access():
    analyst = ("analyst", "correct-horse-battery-staple")
    for topic in "orders", "salaries":
        create(topic)
        numbers(topic, range(3))
    barnabas("user", "add", analyst[0], "--read", "orders", "--write", "salaries", "--password-file", "-", stdin=analyst[1])
    for topic in "orders", "salaries":
        expect_numbers(topic, range(3))

    for path in "config", "namespaces/topics/tables", "namespaces/topics/tables/orders":
        refused("GET", path, 401, "NotAuthorizedException", login=None)
    # The answer does not reveal whether a table exists.
    for name in "salaries", "salaries@1", "absent":
        refused("GET", f"namespaces/topics/tables/{name}", 403, "ForbiddenException", login=analyst)
    same((names(), names(analyst)), (["orders", "salaries"], ["orders"]), "the tables of admin and analyst")
    same(catalog(analyst).load_table("topics.orders").scan().to_arrow()["n"].to_pylist(), [0, 1, 2], "the orders that analyst reads")
    for topic, columns in ("orders", True), ("salaries", False):
        described = requests.get(CATALOG.replace("/iceberg", f"/api/v1/tables?table={topic}"), auth=analyst, timeout=TIMEOUT).json()
        same("n" in described["columns"], columns, f"whether analyst sees the columns of {topic}")
    for login, error in (analyst, ForbiddenError), ((analyst[0], "wrong"), UnauthorizedError):
        try:
            catalog(login).load_table("topics.salaries")
        except error:
            continue
        raise AssertionError(f"PyIceberg has not raised {error.__name__}")
