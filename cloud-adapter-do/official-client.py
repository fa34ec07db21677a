"""The test of cloud-adapter-do/official-client. Arguments: the ADDRESS of the fake, and the file with its CERTIFICATE."""

import sys
import time

from azure.core.exceptions import HttpResponseError
from pydo import Client

TOKEN = "dop_v1_0123456789abcdef0123456789abcdef"
KEY = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIGb0xyBVkmMKkdE8bBGZ5Kq7mRUcZBvQ2fgHr4Yk0vJm official-client"
SSH_ONLY = [{"protocol": "tcp", "ports": "22", "sources": {"addresses": ["203.0.113.7"]}}]

client = Client(token=TOKEN, endpoint=sys.argv[1], connection_verify=sys.argv[2])


def refused(status, call, **arguments):
    """Makes a call that the API must refuse. The client returns errors that are in the API's description, and throws others."""
    try:
        answer = call(**arguments)
    except HttpResponseError as error:
        assert error.status_code == status, error
    else:
        assert answer.get("message"), f"expected {status}, found {answer}"


def eventually(what, condition):
    deadline = time.monotonic() + 30
    while not condition():
        assert time.monotonic() < deadline, f"not within 30 s: {what}"
        time.sleep(0.2)


tag = client.tags.create(body={"name": "official:client"})["tag"]
assert tag["name"] in [known["name"] for known in client.tags.list()["tags"]]
assert client.tags.get(tag_id=tag["name"])["tag"]["resources"]["count"] == 0

key = client.ssh_keys.create(body={"name": "official", "public_key": KEY})["ssh_key"]
assert key["fingerprint"] in [known["fingerprint"] for known in client.ssh_keys.list()["ssh_keys"]]

vpc = client.vpcs.create(body={"name": "official", "region": "sgp1"})["vpc"]
assert vpc["ip_range"].endswith("/20") and not vpc["default"]
assert client.vpcs.get(vpc_id=vpc["id"])["vpc"] == vpc
for wrong in ["10.0.0.0/8", "10.5.0.0/29", "203.0.113.0/24", vpc["ip_range"]]:
    refused(422, client.vpcs.create, body={"name": "wrong", "region": "sgp1", "ip_range": wrong})

rules = {"name": "official", "inbound_rules": SSH_ONLY, "tags": [tag["name"]]}
firewall = client.firewalls.create(body=rules)["firewall"]
assert firewall["pending_changes"] == [] and firewall["status"] == "waiting"
refused(400, client.firewalls.create, body={"name": "without-rules"})
refused(400, client.firewalls.create, body={**rules, "name": "a b"})
refused(400, client.firewalls.create, body={**rules, "name": "b", "inbound_rules": [{**SSH_ONLY[0], "protocol": "sctp"}]})

order = {"region": "sgp1", "size": "s-1vcpu-1gb", "image": "debian-12-x64", "ssh_keys": [key["id"]], "tags": [tag["name"]]}
several = client.droplets.create(body={**order, "names": ["one", "two"], "vpc_uuid": vpc["id"]})["droplets"]
single = client.droplets.create(body={**order, "name": "three"})["droplet"]
assert single["vpc_uuid"] != vpc["id"], "without a VPC it is in the region's default"
refused(422, client.droplets.create, body={**order, "name": "a b_c"})
refused(422, client.droplets.destroy, droplet_id=single["id"])  # it is still new
pending = client.firewalls.get(firewall_id=firewall["id"])["firewall"]["pending_changes"]
assert len(pending) == 3 and pending[0]["droplet_id"] == several[0]["id"], pending

pages = [client.droplets.list(tag_name=tag["name"], per_page=2, page=page) for page in (1, 2)]
assert [droplet["name"] for page in pages for droplet in page["droplets"]] == ["one", "two", "three"]
assert "page=2" in pages[0]["links"]["pages"]["next"] and "next" not in pages[1]["links"]["pages"]
assert pages[0]["meta"]["total"] == 3

ids = [droplet["id"] for droplet in [*several, single]]
eventually("all are active", lambda: {droplet["status"] for droplet in client.droplets.list()["droplets"]} == {"active"})
assert client.droplets.get(droplet_id=ids[0])["droplet"]["networks"]["v4"][0]["type"] == "private"
eventually("rules are in place", lambda: not client.firewalls.get(firewall_id=firewall["id"])["firewall"]["pending_changes"])
refused(403, client.vpcs.delete, vpc_id=vpc["id"])
for id in ids:
    client.droplets.destroy(droplet_id=id)
eventually("no droplet is left", lambda: not client.droplets.list()["droplets"])


def vpc_is_gone():
    try:
        client.vpcs.delete(vpc_id=vpc["id"])
    except HttpResponseError as error:
        assert error.status_code == 403, error
    return vpc["id"] not in [known["id"] for known in client.vpcs.list()["vpcs"]]


eventually("the VPC is gone", vpc_is_gone)
client.firewalls.delete(firewall_id=firewall["id"])
client.ssh_keys.delete(ssh_key_identifier=key["fingerprint"])
client.tags.delete(tag_id=tag["name"])
for left in (client.firewalls.list()["firewalls"], client.ssh_keys.list()["ssh_keys"], client.tags.list()["tags"]):
    assert not left, left
print("The official client lists, makes and deletes everything.")
