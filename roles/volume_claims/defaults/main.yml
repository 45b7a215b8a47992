---
# What to do with claims and their Jobs, in this order.
volume_claims_orders: []
