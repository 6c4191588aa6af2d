apiVersion: v2
name: refund-fence
description: The refund processor, for a MySQL and a Temporal that you run yourself (docs/how-to/deploy.md).
type: application
version: 0.3.0-SNAPSHOT
appVersion: 0.3.0-SNAPSHOT
