params: { path: /etc/x, mode: 9999 }
invalid: 'mode: A mode is octal text such as "0644"; the bare number 9999 is decimal, write it in quotes, with digits up to 7'
