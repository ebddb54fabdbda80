zaentrum: {region: eu}
