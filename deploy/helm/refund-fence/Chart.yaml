apiVersion: v2
name: refund-fence
description: The Refund Fence refund processor. Requires an existing MySQL database and Temporal service (docs/how-to/deploy.md).
type: application
version: 0.4.1-SNAPSHOT
appVersion: 0.4.1-SNAPSHOT
