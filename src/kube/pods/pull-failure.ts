/** Begins the message of a failed pull's Event. Its reason, `Failed`, is also that of the kubelet's other errors. */
export const pullFailurePrefix = (image: string): string => `Failed to pull image "${image}": `;
