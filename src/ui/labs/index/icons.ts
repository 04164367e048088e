import {
  Boxes,
  Cpu,
  Database,
  DoorOpen,
  FileCog,
  Hammer,
  HardDrive,
  HeartPulse,
  type LucideIcon,
  Network,
  Puzzle,
  Scale,
  Server,
  ShieldCheck,
  Siren,
  Stethoscope,
} from 'lucide-react';
import type { LabCard } from '../../../labs/format/lab.ts';

export const TOPIC_ICONS: Readonly<Record<LabCard['topic'], LucideIcon>> = {
  workloads: Boxes,
  scheduling: Scale,
  configuration: FileCog,
  probes: HeartPulse,
  resources: Cpu,
  storage: HardDrive,
  services: Network,
  ingress: DoorOpen,
  security: ShieldCheck,
  extending: Puzzle,
  nodes: Server,
  'control-plane': Database,
  incidents: Siren,
};

export const KIND_ICONS: Readonly<Record<LabCard['kind'], LucideIcon>> = {
  troubleshoot: Stethoscope,
  build: Hammer,
};
