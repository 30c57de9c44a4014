apiVersion: v2
name: paddock
description: A coordination service for ZooKeeper's clients, on Raft and RocksDB
type: application
version: 0.8.0
appVersion: "0.8.0"
kubeVersion: ">=1.27.0-0"
keywords: [zookeeper, coordination, raft]
