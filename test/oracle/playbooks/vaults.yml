# The passwords are "one", and "two" for the id prod. hlb hides secrets in its output, so the cases write them to files.
- name: secrets of variables with two passwords are known to templates, conditions and files
  args: [--vault-id, DIR/one, --vault-id, prod@DIR/two]
  files:
    one: "one\n"
    two: "two\n"
    group_vars/all/strings.yml: |
      word: !vault |
        $ANSIBLE_VAULT;1.1;AES256
        37313032336661623634623134626265303335623663346335653632666638653737336666323764
        3536323839336633376263306566313033643233353161330a616334656638623637353265633932
        65363734303366353839376461346538363164313933653166306136643634396134313962363631
        6330313761313632360a343632356237353037663232336131613638626235353536383739623763
        6562
      number: !vault |
        $ANSIBLE_VAULT;1.2;AES256;prod
        66363164353463643638333830656262666433323465343431363161623431633761656132383564
        3531346137326336616437323737666466353530653766340a303632663137343634353835303333
        36363837386432643739333730656337643735636461656338336639393061336539373031653461
        6336326561336238320a623335393163376237363831313438643738646439646430373566643632
        3733
      around: "[{{ word }}]"
    group_vars/all/whole.yml: |
      $ANSIBLE_VAULT;1.2;AES256;prod
      61616531656162306133636330326362383534613531323234323036393834313661323139343036
      3235626261616664313835333862666264383463373532390a303865353335363534666435393937
      61333539313633623735646137343963343536623933663565653033396533616133623865636232
      3635386337346562610a636162336564646339646661613132303431313031623335336535373636
      66363332326238303736363365393664306561373834656464353730336530626136393734613330
      3837343237633963306639643635343439383434323465306330
    site.yml: |
      - hosts: h1
        gather_facts: false
        tasks:
          - copy:
              content: "{{ word }} {{ around }} {{ fromfile }} {{ [number] | to_json }} {{ number | int + 1 }} {{ number | type_debug }}"
              dest: "{{ scratch }}/told"
              mode: "0600"
            when: number == '42'
          - template: { src: kept.j2, dest: "{{ scratch }}/kept", mode: "0600" }
            vars: { kept: "{{ { 'word': hostvars['h2'].word } }}" }
    kept.j2: "{{ kept }} {{ word | upper }}\n"
- name: encrypted files are opened wherever the controller reads them, unless decrypt forbids it
  args: [--vault-password-file, DIR/one]
  files:
    one: "one\n"
    files/secret.txt: |
      $ANSIBLE_VAULT;1.1;AES256
      63653364393033353332316338333264333733393662333262353964623136613561663939643963
      6134346462323562376661303166376563643265363935390a333935386566373261303833653161
      39306639386161373230356237633632323436613735323638663566303364323131643765656334
      6561373265343864350a363038663562633730653061363539353161373461646638386637653931
      36613936303561626264386339636132623137323539373632666137633662366663
    files/parts/a: |
      $ANSIBLE_VAULT;1.1;AES256
      66356365333930353465336535633861623765333935663639326439343965353465353136633030
      6631623161323339396563643437633161353861353737650a626235373637653139376664353633
      33656466613361663032656662626137616139353764366666313262653135623365363936363964
      3538386461393566330a346666303065313661643337633933613463396466303139643132313432
      3032
    files/parts/b: "plain\n"
    templates/secret.j2: |
      $ANSIBLE_VAULT;1.1;AES256
      32613236346364303261646361303034666433343766666530353665373134663064376264373836
      3166363432396334613531393066663934323532343165630a336264396533303563333232306338
      64383365306534663238313035386463396562333761646537323265343965333135666563396436
      3331333130656238380a626536333261613533653263623238633938313364323864316232346463
      61353361653561303366383439393535393365356563643338653563333634313564356130623736
      6434316433346230333638383131353661336634343132656161
    secret.ini: |
      $ANSIBLE_VAULT;1.1;AES256
      33303862653030353163323831623532303333643266623439626532613862313965363937313734
      6637636134666136323137623534333534663832313066610a393961643333653838393533656361
      65363064333836346133663061633962613935323037343634663834343539333935396365653162
      3536633230323466370a633732363932326237303438613038396435653736363631346530396138
      3731
    site.yml: |
      - hosts: h1
        gather_facts: false
        vars: { s1: word }
        tasks:
          - copy: { src: secret.txt, dest: "{{ scratch }}/copied", mode: "0600" }
          - copy: { src: secret.txt, dest: "{{ scratch }}/locked", mode: "0600", decrypt: false }
          - template: { src: secret.j2, dest: "{{ scratch }}/rendered", mode: "0600" }
          - assemble: { src: parts, dest: "{{ scratch }}/assembled", remote_src: false, mode: "0600" }
          - copy: { content: "{{ item }}", dest: "{{ scratch }}/lookup{{ at }}", mode: "0600" }
            loop:
              - "{{ lookup('file', 'secret.txt') }}"
              - "{{ lookup('unvault', 'secret.txt') }}"
              - "{{ lookup('template', 'secret.j2') }}"
              - "{{ lookup('ini', 'k', section='s', file='secret.ini') }}"
            loop_control: { index_var: at, label: "{{ at }}" }
            no_log: true
- name: to_yaml keeps a value of a vault encrypted, and a text that only equals it stays plain
  args: [--vault-password-file, DIR/one]
  files:
    one: "one\n"
    group_vars/all.yml: |
      word: !vault |
        $ANSIBLE_VAULT;1.1;AES256
        37313032336661623634623134626265303335623663346335653632666638653737336666323764
        3536323839336633376263306566313033643233353161330a616334656638623637353265633932
        65363734303366353839376461346538363164313933653166306136643634396134313962363631
        6330313761313632360a343632356237353037663232336131613638626235353536383739623763
        6562
      alias: "{{ word }}"
      conf: { same: "{{ alias }}", around: "x{{ word }}", equal: "geheim ü", list: ["{{ word }}", 1] }
    site.yml: |
      - hosts: h1
        gather_facts: false
        tasks:
          - template: { src: dump.j2, dest: "{{ scratch }}/dump", mode: "0600" }
          - copy:
              content: "{% set _ = conf.update({'more': word}) %}{{ conf | to_nice_yaml }}"
              dest: "{{ scratch }}/updated"
              mode: "0600"
    dump.j2: |
      {{ word | to_yaml }}
      {{ conf | to_yaml }}
      {{ conf | to_nice_yaml(explicit_start=true, explicit_end=true) }}
      {{ conf | to_yaml(default_flow_style=true) }}
      {{ {'key': hostvars['h2'].word} | combine({'other': 1}) | to_yaml }}
      {{ [alias | default(''), alias | string, alias | trim] | to_yaml }}
      {{ conf | to_json | from_json | to_yaml }}
