params: { state: powered_off, folder: /srv/backups }
effects: [{ kind: append-text, path: /srv/backups/power.log, text: "2023-11-14T22:13:20Z off\n" }]
