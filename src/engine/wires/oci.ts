/**
 * What makes a process of a container, asked of each other by containerd, its shims, conmon and runc. On the wire `task` stand containerd's services (gRPC above a shim, ttrpc at it), on `exec` one program
 * begins another and waits for its end.
 */

/** config.json of an OCI bundle, reduced to what is modelled (opencontainers/runtime-spec). */
export interface OciConfig {
  readonly ociVersion: string;
  readonly process: {
    readonly args: readonly string[];
    readonly env: readonly string[];
    readonly cwd: string;
    readonly user?: {
      readonly uid: number;
      readonly gid: number;
      readonly additionalGids: readonly number[];
    };
  };
  readonly root: { readonly path: string; readonly readonly?: boolean };
  readonly hostname: string;
  readonly mounts: readonly { readonly destination: string; readonly source: string }[];
  readonly linux: {
    /** With a path: that of the pause container's process, which the container joins. */
    readonly namespaces: readonly { readonly type: string; readonly path?: string }[];
    readonly cgroupsPath: string;
    readonly resources: {
      readonly memory?: { readonly limit: number };
      readonly cpu?: { readonly quota: number; readonly period: number };
    };
  };
}

export type ToolStep = 'prepare' | 'create' | 'start' | 'kill' | 'delete';

export interface ToolRequest {
  /** Which of the answers is to this one; 0: nobody waits for one. */
  readonly id: number;
  readonly step: ToolStep;
  /** The container's ID. */
  readonly container: string;
  /** `default/web/nginx`, for people; a Pod's pause container is called `POD`. */
  readonly name: string;
  /** Folder with config.json and the root file system; with `create`. */
  readonly bundle?: string;
  readonly config?: OciConfig;
  readonly signal?: number;
  /** A command line, on the wire `exec`. */
  readonly argv?: readonly string[];
}

/** The command line of runc for a step. */
export function runcArgv({ step, container, bundle = '', signal = 15 }: ToolRequest): readonly string[] {
  switch (step) {
    case 'create':
      return ['runc', 'create', '--bundle', bundle, container];
    case 'kill':
      return ['runc', 'kill', container, String(signal)];
    default:
      return ['runc', step, container];
  }
}

export interface ToolAnswer {
  readonly id: number;
  /** Of the container's process on its node; 0 = there is none. */
  readonly pid: number;
  /** Empty: it went well. */
  readonly error: string;
}

/** Verb with which `ctr` asks the containerd below dockerd what it has; the request has only its `id`. */
export const TASK_LIST = 'Tasks/List';

export interface TaskList {
  readonly id: number;
  readonly tasks: readonly {
    readonly container: string;
    readonly status: 'prepared' | 'created' | 'running';
    readonly pid: number;
  }[];
}

/** One-way, from who keeps processes up to the runtime: a container's process has ended. Its verb is `TaskExit`. */
export interface TaskExit {
  readonly container: string;
  readonly exitStatus: number;
}
export const TASK_EXIT = 'TaskExit';
