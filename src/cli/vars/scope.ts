import { resolve } from 'node:path';
import type { Answer, Request } from '../../expr/api.ts';
import { createModelVariables } from '../../inventory/cluster/model-variables.ts';
import { inventoryScope, type Surroundings } from '../../inventory/host-scope.ts';
import { hostLayers } from '../../inventory/layers.ts';
import type { Inventory } from '../../inventory/model.ts';
import { inOrder } from '../../playbook/precedence.ts';
import type { System } from '../../system/system.ts';
import type { Scope } from '../../vars/scope.ts';
import type { Variables } from '../../vars/term.ts';
import type { PlaySetting } from './play-setting.ts';

/**
 * Creates the scope of a host before any play: the inventory, variable files beside it and beside playbooks, and `-e`.
 * With a place in a playbook, adds the variables defined there. As in Ansible, `hostvars` contains only the former.
 */
export function hostScope(
  inventory: Inventory,
  host: string,
  extra: Variables,
  system: System,
  at?: PlaySetting,
): Scope {
  const around: Surroundings = {
    extra,
    workingDirectory: resolve('.'),
    answer: (request) => answer(request, system.env),
    now: () => system.clock.now(),
    random: system.random,
  };
  const model = createModelVariables(around);
  return inventoryScope(inventory, host, around, {
    layers: layersOf(inventory, host, extra, at),
    magic: (name) => model(name, { inventory, host, answer: around.answer }),
  });
}

function layersOf(
  inventory: Inventory,
  host: string,
  extra: Variables,
  at: PlaySetting | undefined,
): readonly Variables[] {
  const none: Variables = new Map();
  return inOrder({
    roles: at?.play.roles ?? [],
    role: at?.task?.role,
    inventory: hostLayers(inventory, host, at?.play.baseDir),
    facts: none,
    play: at?.play ?? { vars: none },
    files: at?.files ?? [],
    own: at?.task?.keywords.vars ?? [],
    includeVars: none,
    setFacts: none,
    extra,
  });
}

/** Answers lookups of environment variables. Files and commands depend on a running play. */
function answer(request: Request, env: NodeJS.ProcessEnv): Answer {
  if (request.kind === 'env') return { kind: 'text', text: env[request.name] ?? '' };
  return { kind: 'error', message: 'A lookup of a file or command is answered only while a play runs' };
}
