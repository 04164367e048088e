/** How Chromium, Firefox, Safari and Vite report code that could not be downloaded. */
const DOWNLOAD_FAILED = /dynamically imported module|importing a module script|unable to preload/i;

export const isDownloadFailure = (error: unknown): boolean => DOWNLOAD_FAILED.test(String(error));
