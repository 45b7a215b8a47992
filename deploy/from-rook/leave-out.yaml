---
# The target of the patch chooses the objects, so kind and name do not count.
$patch: delete
apiVersion: v1
kind: Any
metadata: {name: any}
