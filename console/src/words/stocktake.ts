// The text of the Stocktake and Dossier screens.
export const stocktake = {
  dropSeveralHint: ['Drop files here, or click to choose them.', '将文件拖到此处，或点击选择。', '將檔案拖到此處，或點選以選取。'],
  dropOnlyOne: ['You dropped {0} files, and none was opened. Drop one at a time.', '您拖入了 {0} 个文件，均未打开。请每次拖入一个。', '您拖入了 {0} 個檔案，均未開啟。請每次拖入一個。'],
} as const;
