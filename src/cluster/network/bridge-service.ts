import { z } from 'zod';
import { Comparison } from '../model/comparison.ts';
import type { Work } from '../model/finding.ts';

export const BridgeService = z.strictObject({ script: Comparison, unit: Comparison, service: Comparison });

/** The routes of the plugin `bridge` outlast its service, so the node works until its next reboot. */
export const lostBridgeService = ({ script, unit, service }: z.output<typeof BridgeService>): Work | undefined =>
  script.differs || unit.differs || service.differs
    ? {
        playbook: 'bootstrap.yml',
        reason: 'the service hlb-pod-network is stopped or disabled, or its files are missing or differ',
      }
    : undefined;
