"""Shared pools, own keys, Vault, Keystone and TLS options under the operator."""

import pytest

from lab.kubernetes import demo
from tests.applications.stores import StoreCases
from tests.laws.kubernetes import Kubernetes

pytestmark = [pytest.mark.kubernetes, pytest.mark.long]
GATEWAY = "deployment/rook-ceph-rgw-laws-a"


class TestStores(StoreCases):
    @pytest.fixture(scope="class")
    def platform(self, built, lab):
        return Kubernetes(built, lab)

    @pytest.fixture(scope="class")
    def own_address(self, lab):
        return str(lab.subnet()[1])

    def file_of_gateway(self, platform, path):
        return platform.kubectl("exec", GATEWAY, "--container=rgw", "--", "cat", path)

    def operations(self, platform):
        return platform.kubectl("logs", GATEWAY, "--container=ops-log")

    def traces(self, platform):
        kinds = "deployments,events,configmaps,cephobjectstores,cephobjectstoreusers,cephclusters"
        objects = platform.kubectl("get", kinds, "--all-namespaces", "--output=json")
        return objects + platform.kubectl("logs", demo.OPERATOR)
