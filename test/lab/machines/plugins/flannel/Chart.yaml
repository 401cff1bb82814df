apiVersion: v2
name: flannel
description: Has the name and the values of flannel, and gives one node a bridge
version: v0.28.9
